import {
  type Datum,
  EdnList,
  type ExactJson,
  Float,
  keyword,
  parseTraceLine,
  printExactJson,
  readExactJson,
  type TraceEvent,
  traceLine,
} from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeBatch, encodeBatch } from "./event-batch.ts";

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
  ["a message that another node wrote", { ...ENVELOPE, body: {}, source: SOURCE, writer: "n2" }],
  ["a fault's operation", { kind: "op", at: 2e10, op: { ...OPERATION, type: "info", process: "nemesis" } }],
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

const key = fc.oneof(fc.constantFrom("__proto__", "$set", "", "7", "900", "-1"), fc.string());
const number = fc.oneof(
  fc.constantFrom(-0, 2 ** 27 - 1, 2 ** 27, -(2 ** 27), -(2 ** 27) - 1, 2 ** 32, Number.POSITIVE_INFINITY),
  fc.double({ min: -1e15, max: 1e15 }),
  fc.integer(),
);
const scalar = fc.oneof(
  number,
  fc.string({ unit: "binary", maxLength: 80, size: "max" }),
  fc.constantFrom<ExactJson>(null, true, false, 2n ** 60n, new Float(1)),
);
const { json, datum } = fc.letrec<{ json: ExactJson; datum: Datum }>((tie) => ({
  json: fc.oneof({ maxDepth: 3 }, scalar, fc.array(tie("json")), fc.dictionary(key, tie("json"))),
  datum: fc.oneof(
    { maxDepth: 3 },
    scalar,
    fc.constantFrom<Datum>(keyword("r"), 1e18, new Set([1]), new EdnList([2]), { absent: undefined }),
    fc.array(tie("datum")),
    fc.dictionary(key, tie("datum")),
    fc.array(fc.tuple(scalar, tie("datum"))).map((entries) => new Map(entries)),
  ),
}));

test("any body arrives as if it had been printed and parsed", async () => {
  const property = fc.property(json, (body) => {
    expect(transfer({ ...ENVELOPE, body })).toEqual({
      ...ENVELOPE,
      body: readExactJson(printExactJson(body)),
    });
  });
  await fc.assert(property, { seed: 1 });
});

test("any operation arrives as if it had been read from a trace", async () => {
  const property = fc.property(datum, (value) => {
    const event: TraceEvent = { kind: "op", at: 1, op: { ...OPERATION, value } };
    expect(transfer(event)).toEqual(parseTraceLine(traceLine(event)));
  });
  await fc.assert(property, { seed: 1 });
});

test("a batch that outgrows its buffer keeps all events in order", () => {
  const events = Array.from({ length: 2_000 }, (_, id) => ({
    ...ENVELOPE,
    at: id * 1e7,
    id,
    body: [`${id}`],
  }));
  expect(decodeBatch(encodeBatch(events))).toEqual(events);
});

test.each([0.5, 1, "a"])("a long list of %j takes about as many bytes as its JSON", (item) => {
  const list = Array.from({ length: 10_000 }, () => item);
  const events: TraceEvent[] = [
    { ...ENVELOPE, body: list },
    { kind: "op", at: 1, op: { ...OPERATION, value: list } },
  ];
  const batch = encodeBatch(events);
  const bytes = batch.words.byteLength + batch.doubles.byteLength + batch.tables.byteLength;
  expect(bytes).toBeLessThan(JSON.stringify(events).length);
  expect(decodeBatch(batch)).toEqual(events);
});
