/** Ids that are the same because of what all of them are made of: rounded numbers, the time, or chance. */
import { cause } from "../finding/cause.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { Duplicate, Given, Why } from "./given.ts";

/** Above 2^53, about every second id of a node that does not round is no 64-bit float, nor what JavaScript prints for one. */
export const areFloats: Why = ({ first, all }) => {
  const size = /^-?\d+$/.test(first.text) || typeof first.id === "number" ? Math.abs(Number(first.text)) : 0;
  const isFloat = ({ id, text }: Given) =>
    typeof id === "number" ||
    `${Number(text)}` === text ||
    (/^-?\d{1,99}$/.test(text) && BigInt(Number(text)) === BigInt(text));
  return (
    size > 2 ** 53 &&
    all.every(isFloat) &&
    cause(
      { kind: "are-floats", number: 2 ** (Math.floor(Math.log2(size)) - 52) },
      phrase("advice-low-bits-lost"),
    )
  );
};

const UNITS = new Map([
  [1, "seconds"],
  [1e3, "milliseconds"],
  [1e6, "microseconds"],
  [1e9, "nanoseconds"],
]);

/** Whatever grows by a thousand each second for so long is a clock. */
const LONG = 3;

/** The least and the greatest number of the ids; two of them, as soon as they are known to be further apart than `limit`. */
function rangeOf(all: readonly Given[], numberOf: (given: Given) => number, limit = Number.MAX_VALUE) {
  let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const given of all) {
    [least, most] = [Math.min(least, numberOf(given)), Math.max(most, numberOf(given))];
    if (!(most - least < limit)) break;
  }
  return [least, most] as const;
}

/** The time, exactly or with some chance in it. */
export const holdTime: Why = ({ all, givers, ones, first }) => {
  const length = ((all.at(-1)?.time ?? 0) - (all[0]?.time ?? 0)) / 1e9;
  for (const place of first.numbers().keys()) {
    const numberOf = ({ numbers }: Given) => numbers()[place] ?? Number.NaN;
    // The time at which a node began does not change.
    if (ones.every((one) => Object.is(numberOf(one), numberOf(first)))) continue;
    // At 1,000 requests a second a counter grows like a clock, but in equal steps.
    const steps = () =>
      new Set(ones.slice(1).map((one, turn) => numberOf(one) - numberOf(ones[turn] ?? one)));
    const pace = (numberOf(ones.at(-1) ?? first) - numberOf(ones[0] ?? first)) / length;
    // Snowflake ids have milliseconds in their upper bits.
    const shifted = [1e3 * 2 ** Math.max(Math.round(Math.log2(pace / 1e3)), 0), "milliseconds"] as const;
    for (const [unit, text] of [shifted, ...UNITS]) {
      // In seconds. The run itself begins at 0.
      const [least, most] = rangeOf(all, (given) => numberOf(given) / unit - given.time / 1e9, 60);
      const isSince1970 = least > 1.4e9 && most < 3e9 && most - least < 60;
      const isClock = unit > 1 && length > LONG && most - least < length / 20 && steps().size > LONG;
      if (isSince1970 || isClock)
        return cause(
          { kind: "hold-the-time", count: all.length, text, unit, time: 1e9 * (most - least) },
          whatIsMissing(givers),
        );
    }
  }
  return undefined;
};

/** What would tell the ids apart: the node, if two nodes gave the same, and a counter, if one node did. */
function whatIsMissing(givers: Duplicate["givers"]): Phrase {
  const isShared = givers.some((names) => new Set(names).size > 1);
  const isRepeated = givers.some((names) => new Set(names).size < names.length);
  return phrase("advice-add-to-id", { needsName: isShared, needsCounter: isRepeated });
}

/** Of n ids out of r, chance gives n²/2r pairs. Ids that are counted up are in order, and no matter of chance. */
export const areDrawn: Why = ({ all }) => {
  const last = new Map<string, number>();
  const falls = all.filter(({ node, number }) => {
    const before = last.get(node) ?? number;
    last.set(node, number);
    return number < before;
  });
  if (all.length < 20 || falls.length <= 0.3 * all.length) return false;
  const draws = all.map(({ number }) => number);
  // Of several numbers in an id, another one may tell it apart.
  const isSingle = all.every(({ text, node }) => text.replace(node, "").match(/\d+/g)?.length === 1);
  const [earlier, number] = rangeOf(all, (given) => given.number);
  const [pairs, expected] = [draws.length - new Set(draws).size, draws.length ** 2 / 2 / (number - earlier)];
  return (
    isSingle &&
    Math.abs(pairs - expected) < 2 * Math.sqrt(expected) &&
    cause({ kind: "are-drawn", earlier, number, count: draws.length }, phrase("advice-larger-random-range"))
  );
};
