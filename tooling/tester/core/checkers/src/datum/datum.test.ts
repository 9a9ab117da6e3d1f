import { type Datum, EdnList, Float, keyword, printEdn } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { compareData } from "./compare.ts";
import { float32Datum } from "./float32.ts";
import { formatValue } from "./format.ts";
import { identityOf, isSameDatum } from "./identity.ts";

describe("compareData", () => {
  // Each row is in Clojure's order, as `(sort compare …)` gives it.
  test.each<{ readonly ordered: readonly Datum[] }>([
    { ordered: [null, -1, 0.5, 1, new Float(2), 2n ** 53n, 2n ** 53n + 1n] },
    { ordered: [null, "", "A", "a", "n10", "n9", "é"] },
    { ordered: [null, false, true] },
    { ordered: [keyword("fail"), keyword("ok")] },
    { ordered: [[], [9], [0, 0], [0, 1]] },
    {
      ordered: [
        [1795387962, 0, "n0"],
        [1795387962, 0, "n1"],
        [1795387972, 6, "n0"],
      ],
    },
  ])("puts $ordered in this order", ({ ordered }) => {
    for (const [left, low] of ordered.entries()) {
      for (const [right, high] of ordered.entries()) {
        expect(Math.sign(compareData(low, high) ?? Number.NaN)).toBe(Math.sign(left - right));
      }
    }
  });

  test.each<readonly [Datum, Datum]>([
    [1, "1"],
    ["a", keyword("a")],
    [true, 1],
    [{ id: 1 }, { id: 1 }],
    [new Set([1]), new Set([1])],
    [
      [1, "a"],
      [1, 2],
    ],
  ])("finds no order between %o and %o", (left, right) => {
    expect(compareData(left, right)).toBeNull();
  });
});

describe("identityOf", () => {
  test.each<readonly [Datum, Datum]>([
    [
      { a: 1, b: 2 },
      { b: 2, a: 1 },
    ],
    [{ a: 1 }, new Map([[keyword("a"), 1]])],
    [{ a: 1, b: undefined }, { a: 1 }],
    [new Set([[1], "x"]), new Set(["x", [1]])],
    [[1, 2], new EdnList([1, 2])],
  ])("is equal for %o and %o", (left, right) => {
    expect(isSameDatum(left, right)).toBe(true);
  });

  test.each<readonly [Datum, Datum]>([
    [1, "1"],
    [1, new Float(1)],
    [null, "nil"],
    [keyword("a"), ":a"],
    [["a b"], ["a", "b"]],
    [{ a: 1 }, new Map([["a", 1]])],
    [new Set(["n1"]), ["n1"]],
    [9007199254740995n, 9007199254740996n],
  ])("differs for %o and %o", (left, right) => {
    expect(isSameDatum(left, right)).toBe(false);
  });

  test("is equal exactly for equal JSON, regardless of the order of keys", async () => {
    const json = fc.jsonValue({ depthSize: "medium" });
    await fc.assert(
      fc.property(json, json, (left, right) => {
        // A round trip through JSON turns -0 into 0, as it does for real ids.
        const [a, b] = [left, right].map((value) => JSON.parse(JSON.stringify(value)));
        expect(identityOf(a) === identityOf(b)).toBe(canonicalJson(a) === canonicalJson(b));
        expect(identityOf(a)).toBe(identityOf(JSON.parse(canonicalJson(a))));
      }),
    );
  });
});

/** Prints JSON with sorted keys, independently of the code under test. */
function canonicalJson(json: unknown): string {
  return JSON.stringify(json, (_, value: unknown) =>
    typeof value === "object" && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)))
      : value,
  );
}

describe("float32Datum", () => {
  test.each([
    [377 / 185, "2.0378377"],
    [3800 / 1897, "2.0031629"],
    [16413 / 16416, "0.99981725"],
    [10 / 3, "3.3333333"],
    [1, "1.0"],
    [0, "0.0"],
    [0.9, "0.9"],
  ])("prints %d as %s", (value, text) => {
    expect(printEdn(float32Datum(value))).toBe(text);
  });

  test("prints the shortest decimal that identifies the float", async () => {
    await fc.assert(
      fc.property(fc.float({ noNaN: true, noDefaultInfinity: true, min: 0 }), (value) => {
        const datum = float32Datum(value);
        const printed = datum instanceof Float ? datum.value : Number(datum);
        expect(Math.fround(printed)).toBe(Math.fround(value));
        const digits = printed.toExponential().replace(/e.*|\D/g, "").length;
        if (digits > 1)
          expect(Math.fround(Number(printed.toPrecision(digits - 1)))).not.toBe(Math.fround(value));
      }),
    );
  });
});

test.each<{ readonly value: Datum; readonly text: string }>([
  { value: null, text: "nothing" },
  { value: [], text: "nothing" },
  { value: [1, 2, 3], text: "[1,2,3]" },
  { value: [6, 7, 8, 9], text: "[…,7,8,9]" },
])("a sentence shows $value as $text", ({ value, text }) => {
  expect(formatValue(value)).toBe(text);
});
