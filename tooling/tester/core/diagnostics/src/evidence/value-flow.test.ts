import { ASK_AGAIN } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents, type SendEvent, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { ValueFlow } from "./value-flow.ts";

type Body = SendEvent["body"];

const LAST = 19;

/**
 * Clients write the values up to `LAST`. Each node sends `encode(value)` to both peers, and later n0 sends n1
 * the `late` bodies. Returns the bodies that count as carriers of `LAST`.
 */
function findCarriers(
  encode: (value: number) => readonly Body[],
  late: readonly Body[] = [],
  finalEvents: readonly TraceEvent[] = [],
) {
  const values = Array.from({ length: LAST + 1 }, (_, value) => value);
  const script = new Script();
  for (const value of values) {
    const origin = `n${value % 3}`;
    script.operation(value * 10, 0, origin, "broadcast", value, { at: value * 10 + 1, type: "ok" });
    for (const other of ["n0", "n1", "n2"])
      if (other !== origin)
        for (const body of encode(value)) script.message(value * 10 + 2, origin, other, body);
  }
  for (const body of late) script.message(300, "n0", "n1", body);
  for (const node of ["n0", "n1", "n2"])
    script.operation(400, 1, node, "read", null, { at: 401, type: "ok", value: values });
  const flow = ValueFlow.of(runOfEvents([...script.events, ...finalEvents]));
  const written = flow.writtenValues.find(LAST);
  if (written === undefined) throw new Error("the last value was not written");
  const [dissemination] = flow.traceDisseminations([written]);
  return { carriers: dissemination?.messages.map(({ body }) => body), isCertain: dissemination?.isCertain };
}

test("the only field with values is their carrier", () => {
  expect(findCarriers((value) => [{ m: value }])).toStrictEqual({
    carriers: [{ m: LAST }, { m: LAST }],
    isCertain: true,
  });
});

test("a field stays a carrier if it passes on the new value of a retry in the final phase", () => {
  const retry = { index: 999, time: 5e8, type: "invoke", process: 0, f: ASK_AGAIN, final: true } as const;
  const retryEvents: readonly TraceEvent[] = [
    { kind: "op", at: retry.time, op: { ...retry, value: { type: "broadcast", message: 44 } } },
    { kind: "send", at: retry.time, id: 999, src: "n0", dest: "n1", body: { m: 44 } },
  ];
  expect(findCarriers((value) => [{ m: value }], [], retryEvents)).toStrictEqual({
    carriers: [{ m: LAST }, { m: LAST }],
    isCertain: true,
  });
});

test("a field that only repeats part of another is not a carrier", () => {
  const encode = (value: number): readonly Body[] => {
    const pair = [value - (value % 2), value].slice(value % 2 === 0 ? 1 : 0);
    return [{ values: pair, last: value }];
  };
  // Both `values` and `last` could explain the reads. The late message contains the value only in `last`.
  const { carriers, isCertain } = findCarriers(encode, [{ values: [], last: LAST }]);
  expect(carriers).toStrictEqual([
    { values: [LAST - 1, LAST], last: LAST },
    { values: [LAST - 1, LAST], last: LAST },
  ]);
  expect(isCertain).toBe(true);
});

test("an acknowledgement that repeats a value is not a carrier", () => {
  const acknowledged = findCarriers(
    (value) => [{ type: "tell", m: value }],
    Array.from({ length: LAST + 1 }, (_, value) => ({ type: "tell_ok", ack: value })),
  );
  expect(acknowledged.carriers).toStrictEqual(Array(2).fill({ type: "tell", m: LAST }));
});

test("the carrier is uncertain if two message types both contain every value", () => {
  const encode = (value: number): readonly Body[] => [
    { type: "have", ids: [value] },
    { type: "tell", m: value },
  ];
  expect(findCarriers(encode).isCertain).toBe(false);
});

test("the spread is empty and uncertain if values travel in an unreadable form", () => {
  expect(findCarriers((value) => [{ m: `<${value}>` }])).toStrictEqual({ carriers: [], isCertain: false });
});
