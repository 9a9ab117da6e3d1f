import { parseEDNString } from "edn-data";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { datum } from "../../test/arbitraries.ts";
import { EdnList, EdnSymbol, Float, isRecord, itemsOf, keyword, Tagged } from "../datum.ts";
import { printEdn } from "./print.ts";
import { EdnSyntaxError, readEdn } from "./read.ts";

describe("readEdn", () => {
  test.each([
    ["nil", null],
    ["true", true],
    ["-17", -17],
    ["+17", 17],
    ["12N", 12],
    ["999999999999999", 999999999999999],
    ["9007199254740991", 9007199254740991],
    ["nile", new EdnSymbol("nile")],
    ["[1 #_ [2 3] 4]", [1, 4]],
    ["{:constructor \\é}", { constructor: "é" }],
    ["9007199254740993", 9007199254740993n],
    ["-9007199254740993N", -9007199254740993n],
    ["1.0", new Float(1)],
    ["2.0E-4", 0.0002],
    ["1.5M", 1.5],
    ["3/4", 0.75],
    ["##Inf", Number.POSITIVE_INFINITY],
    ['"a\\n\\"b\\"\\u00e9"', 'a\n"b"é'],
    ["\\a", "a"],
    ["\\newline", "\n"],
    ["\\(", "("],
    ["\\u00e9", "é"],
    [":final?", keyword("final?")],
    ["clojure.lang.ExceptionInfo", new EdnSymbol("clojure.lang.ExceptionInfo")],
    ["[1 [2]]", [1, [2]]],
    ["(1 2)", new EdnList([1, 2])],
    ['#{"n1"}', new Set(["n1"])],
    ["{:a 1, :b nil}", { a: 1, b: null }],
    ['{"7" [[0 1]]}', new Map([["7", [[0, 1]]]])],
    ['#inst "2026-01-01"', new Tagged("inst", "2026-01-01")],
    ["#jepsen.history.Op{:index 0}", new Tagged("jepsen.history.Op", { index: 0 })],
    ['#"a\\d+\\""', new Tagged("regex", 'a\\d+\\"')],
    ["#'foo/bar", new Tagged("var", "foo/bar")],
    ["#<Atom@1f: #<Foo [1]>>", new Tagged("object", "Atom@1f: #<Foo [1]>")],
    [" ; a comment\n 1 #_ [2 3] ", 1],
  ])("reads %s", (text, expected) => {
    expect(readEdn(text)).toStrictEqual(expected);
  });

  test("distinguishes consecutive integers above 2^53", () => {
    expect(readEdn("9007199254740995")).not.toStrictEqual(readEdn("9007199254740996"));
  });

  test("keeps keys that are named like properties of Object.prototype", () => {
    const map = readEdn("{:__proto__ 1, :constructor 2}");
    expect(isRecord(map) && Object.entries(map)).toStrictEqual([
      ["__proto__", 1],
      ["constructor", 2],
    ]);
  });

  test.each([
    ["", "line 1, column 1: the text ends where a value should be"],
    ["{:index 0, :va", "line 1, column 1: the text ends before the } that should close this"],
    ['{:f "re', "line 1, column 5: the text ends before the quote that should close this string"],
    ["{:a}", "line 1, column 1: this map has a key without a value"],
    ["[1\n ]]", "line 2, column 3: the text continues after the value"],
    ["]", "line 1, column 1: unexpected ]"],
    ['"\\q"', "line 1, column 1: this string has the unknown escape \\q"],
    ["[#<Foo\n>]", "line 1, column 3: the text ends before the > that should close this"],
    ["1x", "line 1, column 1: 1x is not a valid number"],
    ["##Nope", "line 1, column 1: ##Nope is not a valid number"],
    ["[1 -1e400]", "line 1, column 4: -1e400 is too large a number"],
    ["1/0", "line 1, column 1: 1/0 is not a valid number"],
    // Ratios whose numerator, or both parts, overflow a double.
    [`1${"0".repeat(400)}/3`, `1${"0".repeat(38)}… is too large a number`],
    [`1${"0".repeat(400)}/1${"0".repeat(400)}`, `1${"0".repeat(38)}… is too large a number`],
    ["[".repeat(1_200), "line 1, column 1101: values are nested more than 1100 deep"],
    ["#_".repeat(1_200), "values are nested more than 1100 deep"],
    ["#a ".repeat(1_200), "values are nested more than 1100 deep"],
    ["\\nope", "line 1, column 1: \\nope is not a valid character"],
    [": ", "line 1, column 1: a : must be followed by a name"],
    ["[# ]", "line 1, column 2: a # must be followed by a tag or a set"],
    ['["é😀" 1x]', "line 1, column 8: 1x is not a valid number"],
  ])("rejects %j and says where and why", (text, message) => {
    expect(() => readEdn(text)).toThrow(EdnSyntaxError);
    expect(() => readEdn(text)).toThrow(message);
  });

  test("accepts a depth of 1,000, and does not count siblings as depth", () => {
    const deep = `${"[".repeat(1_000)}${"]".repeat(1_000)}`;
    expect(printEdn(readEdn(deep))).toBe(deep);
    expect(readEdn(`[${"[] ".repeat(5_000)}]`)).toHaveLength(5_000);
  });

  test("keeps apart keywords, strings and vectors that share a cache slot", () => {
    // The colliding items have equal lengths. Keywords and strings also share their first, middle and last
    // bytes, and vectors share their numbers.
    const text = '[:abcde :axcde :abcde "abcde" "axcde" [:r 1] [:w 1] [[1] 2] [[3] 2] [1.5] [1.25] [1]]';
    expect(printEdn(readEdn(text))).toBe(text);
  });

  test("shares a vector that repeats", () => {
    const [first, second] = itemsOf(readEdn("[[:append 1 [2]] [:append 1 [2]]]")) ?? [];
    expect(first).toStrictEqual([keyword("append"), 1, [2]]);
    expect(second).toBe(first);
  });

  test("round-trips every datum", async () => {
    await fc.assert(
      fc.property(datum, (value) => {
        expect(readEdn(printEdn(value))).toStrictEqual(value);
      }),
    );
  });

  test("rejects every truncation of a vector", async () => {
    await fc.assert(
      fc.property(fc.array(datum, { minLength: 1 }), fc.nat(), (items, at) => {
        const text = printEdn(items);
        expect(() => readEdn(text.slice(0, at % text.length))).toThrow(EdnSyntaxError);
      }),
    );
  });

  // edn-data rounds large integers and reads 1.0 as 1, so the generated values avoid both.
  test("agrees with the library edn-data", async () => {
    const common = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.constant(null),
        fc.boolean(),
        fc.integer(),
        fc.string({ unit: fc.constantFrom(...'abc "\\\n;,()[]{}#') }),
        fc.array(tie("value")),
        fc.dictionary(fc.constantFrom("a", "b", "ok-count"), tie("value"), { noNullPrototype: true }),
      ),
    })).value;
    await fc.assert(
      fc.property(fc.array(common, { minLength: 1 }), (items) => {
        const readWithLibrary = (text: string) =>
          parseEDNString(text, { mapAs: "object", keywordAs: "string" });
        const text = toEdn(items);
        const datum = readEdn(text);
        expect(datum).toStrictEqual(readWithLibrary(text));
        expect(datum).toStrictEqual(readWithLibrary(printEdn(datum)));
      }),
    );
  });
});

/** Prints JSON-like data as EDN, independently of `printEdn`. */
function toEdn(value: unknown): string {
  if (value === null) return "nil";
  if (Array.isArray(value)) return `[${value.map(toEdn).join(" ")}]`;
  if (typeof value === "object") {
    return `{${Object.entries(value)
      .map(([key, entry]) => `:${key} ${toEdn(entry)}`)
      .join(" ")}}`;
  }
  return JSON.stringify(value);
}
