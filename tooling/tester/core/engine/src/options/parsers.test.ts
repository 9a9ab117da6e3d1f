import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { InvalidValue, integerFrom, listOf, numberThat, oneOf } from "./parsers.ts";

describe("a number", () => {
  it("parses to the value that was printed", async () => {
    await fc.assert(
      fc.property(fc.nat(), (value) => {
        expect(integerFrom(0)(String(value))).toBe(value);
      }),
    );
  });

  it("is rejected if other text follows it", async () => {
    const anyNumber = numberThat(() => true, "Must be a number");
    await fc.assert(
      fc.property(fc.nat(), fc.stringMatching(/^[^\d.]+$/), (value, rest) => {
        expect(() => anyNumber(`${value}${rest}`)).toThrow(InvalidValue);
      }),
    );
  });

  it.each(["", " ", ".", "1e3", "0x10", "NaN", "Infinity", "--1"])("is rejected if it is %j", (text) => {
    expect(() => numberThat(() => true, "Must be a number")(text)).toThrow("Must be a number");
  });
});

describe("a list", () => {
  const words = listOf(oneOf(["a", "b", "c"]));

  it("is split at commas, with any spaces around them", async () => {
    const spaces = fc.stringMatching(/^ {0,3}$/);
    const entries = fc.array(fc.constantFrom("a", "b", "c"), { minLength: 1 });
    await fc.assert(
      fc.property(entries, spaces, spaces, (list, before, after) => {
        expect(words(list.join(`${before},${after}`))).toEqual(list);
      }),
    );
  });

  it.each(["", "a,", ",a", "a,,b", "a b"])("with an empty or unknown entry is rejected: %j", (text) => {
    expect(() => words(text)).toThrow("Must be one of a, b, c");
  });
});
