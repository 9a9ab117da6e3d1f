import { Script } from "../script.ts";

/** A valid run with one echo. */
export function echoRun(): Script {
  const script = new Script();
  const reply = { type: "echo_ok", echo: "a", in_reply_to: 1 };
  script.operation(100, 0, "n0", "echo", "a", { at: 105, type: "ok", value: reply, reply });
  return script;
}
