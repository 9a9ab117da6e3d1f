import * as fc from "fast-check";
import { expect, test } from "vitest";
import { exactJson } from "../test/arbitraries.ts";
import { isExactList, printExactJson, readExactJson } from "./exact-json.ts";
import { JsonPool } from "./json-pool.ts";

test("a pooled value prints like the original, whatever the pool already contains", async () => {
  const pool = new JsonPool();
  const printsAlike = fc.property(exactJson, (value) => {
    expect(printExactJson(pool.share(value))).toBe(printExactJson(value));
  });
  await fc.assert(printsAlike, { seed: 1, numRuns: 1_000 });
});

test.each([
  ['{"a":1,"b":1}', '{"b":1,"a":1}'],
  ['{"__proto__":[1]}', '{"other":[1]}'],
  ["[0]", "[0.0]", "[-0.0]", "[0.5]", "[null]", "[false]"],
  ["[9007199254740993]", "[9007199254740995]"],
  ["[[]]", "[{}]"],
  ["[1,2,3,4,5,6,7,8,9]", "[1,2,3,4,5,6,7,8,0]"],
])("%s stays distinct from values with the same hash", (...texts) => {
  const pool = new JsonPool();
  expect(texts.map((text) => printExactJson(pool.share(readExactJson(text))))).toEqual(texts);
});

test("overlapping slices of a log share their common entries", () => {
  const pool = new JsonPool();
  const log = Array.from({ length: 100 }, (_, time) => ({ writes: [[time % 7, time]], time, node: "n1" }));
  const slices = [log.slice(0, 60), log.slice(40)].map((slice) =>
    pool.share(readExactJson(JSON.stringify(slice))),
  );
  expect(new Set(slices.filter(isExactList).flat()).size).toBe(log.length);
});

test("a pool stops looking for equal values if hardly any repeat", () => {
  const pool = new JsonPool();
  pool.share(Array.from({ length: 600_000 }, (_, id) => [id]));
  expect(pool.share([0])).not.toBe(pool.share([0]));
});
