/** Implements `--log-stderr`, `--log-net-send` and `--log-net-recv`: prints events as they happen. */
import { AsyncResource } from "node:async_hooks";
import type { TestOptions } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { printExactJson, type SendEvent, type TraceSink, viewReceivedBody } from "@gossip-glomers/trace";

export function createEventLogger(
  options: Pick<TestOptions, "logStderr" | "logSend" | "logReceive">,
  printLine: (line: string) => void,
): TraceSink {
  // In virtual time, most events are written in a node's async context, where real timers are forbidden.
  // Printing may need timers, so it runs in the caller's context.
  const print = AsyncResource.bind(printLine);
  // A `recv` event has only the id of its message, so messages are kept until they arrive or are dropped.
  const inFlight = new Map<number, SendEvent>();
  return {
    write(event) {
      if (event.kind === "log" && options.logStderr) print(`${event.node}: ${escapeControls(event.line)}`);
      if (event.kind === "send") {
        if (options.logSend) print(formatMessage("send", event.at, event));
        if (options.logReceive) inFlight.set(event.id, event);
      }
      if (event.kind === "recv" || event.kind === "drop") {
        const message = inFlight.get(event.id);
        inFlight.delete(event.id);
        if (message !== undefined && event.kind === "recv") print(formatMessage("recv", event.at, message));
      }
    },
  };
}

/** For example: `recv  1.204 s  c4 → n0  {"type":"echo",…}`. */
function formatMessage(kind: "send" | "recv", at: number, message: SendEvent): string {
  const { src, dest } = message;
  const body = kind === "recv" ? viewReceivedBody(message) : message.body;
  return escapeControls(`${kind}  ${(at / 1e9).toFixed(3)} s  ${src} → ${dest}  ${printExactJson(body)}`);
}
