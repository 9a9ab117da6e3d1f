/** Runs whose operations end in exceptions. */
import { Script } from "../script.ts";

export const MALFORMED =
  'Malformed RPC response. n0 was sent the request\n\n{"type":"echo"}\n\nand answered\n\n{"type":"echo_ok"}\n\n' +
  "This is malformed because /extra in the body must not be present; replies have exactly the fields of their schema";

/** Builds a run with one echo for each message, which ends in an exception with that message. */
export function exceptionally(messages: readonly string[]): Script {
  const script = new Script();
  messages.forEach((message, step) => {
    script.operation(step * 10, 0, "n0", "echo", "hi", {
      at: step * 10 + 5,
      type: "info",
      exception: {
        class: message.startsWith("Malformed") ? "clojure.lang.ExceptionInfo" : "TypeError",
        message,
      },
      reply: { type: "echo_ok", echo: "hi", extra: 9007199254740993n, in_reply_to: step },
    });
  });
  return script;
}
