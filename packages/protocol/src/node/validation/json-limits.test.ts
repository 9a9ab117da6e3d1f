import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkJsonLimits, MAX_CLIENT_DEPTH, MAX_PEER_DEPTH } from "./json-limits.ts";

/** Nests a value in one container per element of `wraps`: an array for true, an object for false. */
function nest(wraps: readonly boolean[], value: unknown): object {
  return {
    body: wraps.reduce<unknown>((inner, isList) => (isList ? [1, inner] : { other: null, inner }), value),
  };
}

const levels = (count: number) => fc.array(fc.boolean(), { minLength: count, maxLength: count });

test.each([MAX_CLIENT_DEPTH, MAX_PEER_DEPTH])(
  "any mix of arrays and objects may be %i levels deep, but no deeper",
  async (limit) => {
    await fc.assert(
      fc.property(levels(limit - 1), fc.constantFrom(null, "x", 7, true), (wraps, leaf) => {
        expect(checkJsonLimits(nest(wraps, leaf), limit)).toBeNull();
        expect(checkJsonLimits(nest(wraps, []), limit)).toContain(`${limit} levels`);
      }),
      { numRuns: 20 },
    );
  },
);

test("siblings do not count towards the depth", () => {
  expect(
    checkJsonLimits({ list: Array.from({ length: 10_000 }, () => [{}, []]) }, MAX_CLIENT_DEPTH),
  ).toBeNull();
});

test("inherited properties are not part of the JSON", () => {
  expect(checkJsonLimits(Object.create({ limit: Number.POSITIVE_INFINITY }), MAX_CLIENT_DEPTH)).toBeNull();
});

test("an extremely deep value does not overflow the stack", () => {
  expect(checkJsonLimits([JSON.parse("[".repeat(50_000) + "]".repeat(50_000))], MAX_CLIENT_DEPTH)).toContain(
    "levels",
  );
});

test("a number that overflows to Infinity is found at any position", () => {
  for (const text of ["1e400", "-1e400", '[["w","x",1e400]]', '{"a":[1,{"b":-1e999}]}']) {
    expect(checkJsonLimits({ value: JSON.parse(text) }, MAX_CLIENT_DEPTH)).toContain("1.8e308");
  }
  expect(
    checkJsonLimits({ value: JSON.parse("[1.7e308, -1.7e308, 1e-400, null]") }, MAX_CLIENT_DEPTH),
  ).toBeNull();
});
