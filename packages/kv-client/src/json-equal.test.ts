import type { Json } from "@gossip-glomers/protocol";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isJsonEqual } from "./json-equal.ts";

const json = fc.jsonValue({ depthSize: "medium" }).map((value): Json => JSON.parse(JSON.stringify(value)));

test("a value equals its copy, whatever the order of its keys", async () => {
  const reverseKeys = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(reverseKeys);
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(
      Object.entries(value)
        .reverse()
        .map(([key, child]) => [key, reverseKeys(child)]),
    );
  };
  await fc.assert(fc.property(json, (value) => isJsonEqual(value, reverseKeys(value))));
});

test.each<readonly [Json, Json]>([
  [1, "1"],
  [null, 0],
  [null, {}],
  [1, {}],
  [[], {}],
  [[], { length: 0 }],
  [[1], [1, 2]],
  [[null], []],
  [{ a: null }, { b: null }],
  [{ a: null }, {}],
  [{ toString: null }, { a: null }],
  [{ a: [1, { b: 2 }] }, { a: [1, { b: 3 }] }],
])("%j does not equal %j", (a, b) => {
  expect(isJsonEqual(a, b)).toBe(false);
  expect(isJsonEqual(b, a)).toBe(false);
});

test("a missing value equals only itself", () => {
  expect(isJsonEqual(undefined, undefined)).toBe(true);
  expect(isJsonEqual(undefined, null)).toBe(false);
  expect(isJsonEqual({}, undefined)).toBe(false);
});
