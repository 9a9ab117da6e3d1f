import { Float, keyword, type TraceEvent } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { decodeBatch, encodeBatch } from "./worker-protocol.ts";

const ENVELOPE = { kind: "send", at: 1, id: 2, src: "n0", dest: "n1" } as const;
const OPERATION = { index: 0, time: 1, type: "ok", process: 0, f: "read", value: null } as const;
const SOURCE = { file: "main.go", line: 41 };

function transfer(event: TraceEvent): TraceEvent | undefined {
  return decodeBatch(structuredClone(encodeBatch([event])))[0];
}

test.each<[string, TraceEvent]>([
  ["a log line", { kind: "log", at: 1, node: "n0", line: '{"kind":"recv"}' }],
  ["a log line with half of a character", { kind: "log", at: 1, node: "n0", line: "é\0\ud83d" }],
  ["a delivery", { kind: "recv", at: 1, id: 2 }],
  ["a drop", { kind: "drop", at: 1, id: 2, reason: "partition" }],
  ["a message without a source", { ...ENVELOPE, body: { type: "read" } }],
  ["a plain message", { ...ENVELOPE, body: { type: "add", delta: 0.5 }, source: SOURCE }],
  ["a message with exact numbers", { ...ENVELOPE, body: { ids: [2n ** 60n, new Float(1)] }, source: SOURCE }],
  [
    "an operation with keywords",
    { kind: "op", at: 1, op: { index: 0, time: 1, type: "ok", process: 0, f: "txn", value: [keyword("r")] } },
  ],
  ["a completion", { kind: "op", at: 1, op: OPERATION, client: "c1", node: "n0", request: 0, reply: 3 }],
  ["an operation with an error", { kind: "op", at: 1, op: { ...OPERATION, error: keyword("timeout") } }],
  [
    "an operation with exact numbers",
    {
      kind: "op",
      at: 1,
      op: { ...OPERATION, value: new Map([["a", [2n ** 60n, new Float(1), { $set: 1 }]]]) },
    },
  ],
])("%s reaches the main thread unchanged", (_, event) => {
  expect(transfer(event)).toStrictEqual(event);
});

test.each([1, new Float(1)])("a body with the value %o keeps the order of its keys", (value) => {
  const received = transfer({ ...ENVELOPE, body: { value, key: 0, type: "write" } });
  expect(Object.keys(received?.kind === "send" ? (received.body ?? {}) : {})).toStrictEqual([
    "value",
    "key",
    "type",
  ]);
});

test("an operation's number beyond 2^53 arrives as a trace has it", () => {
  const received = transfer({ kind: "op", at: 1, op: { ...OPERATION, value: { ids: [1e18] } } });
  expect(received).toMatchObject({ op: { value: { ids: [10n ** 18n] } } });
});
