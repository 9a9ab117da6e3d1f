import { readExactJson } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { copyPlainJson } from "./copy-plain-json.ts";

test("a copy is what printing and parsing would give", async () => {
  const values = fc.anything({
    withBigInt: true,
    withBoxedValues: true,
    withDate: true,
    withMap: true,
    withSparseArray: true,
    maxDepth: 2,
    maxKeys: 3,
  });
  const isFaithful = fc.property(values, (value) => {
    const copy = copyPlainJson(value);
    if (copy !== undefined) expect(copy).toStrictEqual(readExactJson(JSON.stringify(value)));
  });
  await fc.assert(isFaithful, { numRuns: 1_000 });
});

test("a usual message is copied, and shares no memory with the original", () => {
  const message = { body: { values: [1, 2.5], omitted: undefined } };
  const copy = copyPlainJson(message);
  message.body.values.push(3);
  expect(copy).toStrictEqual({ body: { values: [1, 2.5] } });
});

test("a cycle is left to JSON, which rejects it", () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  expect(copyPlainJson(cycle)).toBeUndefined();
});
