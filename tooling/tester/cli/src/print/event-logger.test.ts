import type { TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { createEventLogger } from "./event-logger.ts";

const events: readonly TraceEvent[] = [
  { kind: "send", at: 1_500_000, id: 0, src: "c0", dest: "n0", body: { type: "echo" } },
  { kind: "send", at: 1_600_000, id: 1, src: "n0", dest: "n1", body: { type: "hello", at: 2n ** 60n } },
  { kind: "recv", at: 2_500_000, id: 0 },
  { kind: "drop", at: 2_600_000, id: 1, reason: "partition" },
  { kind: "log", at: 3_000_000, node: "n0", line: "hello" },
];

function logEvents(log: { logStderr?: boolean; logSend?: boolean; logReceive?: boolean }): readonly string[] {
  const printed: string[] = [];
  const sink = createEventLogger({ logStderr: false, logSend: false, logReceive: false, ...log }, (line) =>
    printed.push(line),
  );
  for (const event of events) sink.write(event);
  return printed;
}

describe("the event logger", () => {
  it("prints nothing by default", () => {
    expect(logEvents({})).toEqual([]);
  });

  it.each([
    [{ logStderr: true }, ["n0: hello"]],
    [
      { logSend: true },
      [
        'send  0.002 s  c0 → n0  {"type":"echo"}',
        'send  0.002 s  n0 → n1  {"type":"hello","at":1152921504606846976}',
      ],
    ],
    // A dropped message is never received.
    [{ logReceive: true }, ['recv  0.003 s  c0 → n0  {"type":"echo"}']],
  ])("prints the events that %j selects", (log, lines) => {
    expect(logEvents(log)).toEqual(lines);
  });
});
