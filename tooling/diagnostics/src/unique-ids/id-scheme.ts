/**
 * Recognises schemes that cannot make unique ids, from all ids of a run: a constant, a rounded number, a
 * timestamp, or a random number from a small range.
 */
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { IssuedId, IssuedIds } from "./issued-ids.ts";

export function explainIdScheme(ids: IssuedIds): Cause | undefined {
  return (
    explainConstantId(ids) ?? explainRounding(ids) ?? explainTimestamps(ids) ?? explainSmallRandomRange(ids)
  );
}

/** The minimum number of ids. With only two, "all are the same" would repeat the headline. */
const MIN_CONSTANT_IDS = 3;

function explainConstantId({ all }: IssuedIds): Cause | undefined {
  const [first] = all;
  if (first === undefined || all.length < MIN_CONSTANT_IDS) return undefined;
  if (all.some(({ text }) => text !== first.text)) return undefined;
  const advice = first.value === null ? phrase("advice-id-not-set") : undefined;
  return cause({ kind: "ids-all-equal", count: all.length }, advice);
}

/** Above 2^53, at most every second integer is a float. So if all ids are floats, they have been rounded. */
function explainRounding({ all, repeatsAcrossNodes }: IssuedIds): Cause | undefined {
  if (!all.every(isFloat64)) return undefined;
  const { max } = findRange(all.map(({ text }) => Math.abs(Number(text))));
  if (max <= 2 ** 53) return undefined;
  const spacing = 2 ** (Math.floor(Math.log2(max)) - 52);
  const rounding = { kind: "ids-fit-floats", spacing } as const;
  if (all.some(({ value }) => typeof value === "string"))
    return cause(rounding, phrase("advice-rounded-before-string"));
  // Rounding need not be why two nodes collide: the node's part may be missing anyway.
  return cause(
    rounding,
    phrase(repeatsAcrossNodes ? "advice-node-bits-missing-or-rounded" : "advice-send-id-as-string"),
  );
}

/** JavaScript and Go print a large float as its shortest decimal form, and Python as its exact value. */
function isFloat64({ value, text }: IssuedId): boolean {
  if (typeof value === "number") return true;
  if (!/^-?\d{1,30}$/.test(text)) return false;
  return String(Number(text)) === text || BigInt(Number(text)) === BigInt(text);
}

const TICKS_PER_SECOND = { seconds: 1, milliseconds: 1e3, microseconds: 1e6, nanoseconds: 1e9 } as const;
const TIME_UNITS = ["seconds", "milliseconds", "microseconds", "nanoseconds"] as const;

/** The years 2014 to 2065. */
const PLAUSIBLE_UNIX_SECONDS = { min: 1.4e9, max: 3e9 };

/** A timestamp in seconds lags by up to one second, and a busy node may reply later still. */
const MAX_TIMESTAMP_SPREAD_SECONDS = 2;

/** Looks for a number that is in the same place in every id, and follows the Unix time. */
function explainTimestamps({
  all,
  byNode,
  repeatsWithinNode,
  repeatsAcrossNodes,
}: IssuedIds): Cause | undefined {
  for (const index of listNumbers(all[0]?.text ?? "").keys()) {
    const readNumber = ({ text }: IssuedId): number => listNumbers(text)[index] ?? Number.NaN;
    // The time at which a node started is also a Unix time, but it never changes.
    const changes = [...byNode.values()].some((ids) => new Set(ids.map(readNumber)).size > 1);
    if (!changes) continue;
    for (const unit of TIME_UNITS) {
      const runStarts = findRange(
        all.map((id) => readNumber(id) / TICKS_PER_SECOND[unit] - id.issuedAt / 1e9),
      );
      const isUnixTime =
        runStarts.min > PLAUSIBLE_UNIX_SECONDS.min && runStarts.max < PLAUSIBLE_UNIX_SECONDS.max;
      if (!isUnixTime || runStarts.max - runStarts.min > MAX_TIMESTAMP_SPREAD_SECONDS) continue;
      return cause(
        { kind: "ids-contain-time", count: all.length, unit },
        phrase("advice-add-to-id", { needsName: repeatsAcrossNodes, needsCounter: repeatsWithinNode }),
      );
    }
  }
  return undefined;
}

const MIN_RANDOM_IDS = 20;

/** Half of all random numbers are below their predecessor. A counter's are only where it wraps. */
const MIN_DESCENT_SHARE = 0.3;

/** The birthday problem: n random draws from r values give about n²/2r duplicates. */
function explainSmallRandomRange({ all, byNode }: IssuedIds): Cause | undefined {
  if (all.length < MIN_RANDOM_IDS) return undefined;
  const draws = all.map(readOnlyNumber);
  if (draws.some(Number.isNaN)) return undefined;

  let descentCount = 0;
  for (const ids of byNode.values()) {
    const numbers = ids.map(readOnlyNumber);
    descentCount += numbers.filter((number, index) => number < (numbers[index - 1] ?? number)).length;
  }
  if (descentCount <= MIN_DESCENT_SHARE * all.length) return undefined;

  const { min, max } = findRange(draws);
  const duplicateCount = draws.length - new Set(draws).size;
  const expectedCount = draws.length ** 2 / (2 * (max - min));
  // The count is roughly Poisson-distributed, so this allows two standard deviations.
  if (Math.abs(duplicateCount - expectedCount) >= 2 * Math.sqrt(expectedCount)) return undefined;
  return cause(
    { kind: "ids-in-small-range", count: all.length, min, max },
    phrase("advice-larger-random-range"),
  );
}

/** Returns the id's number, apart from the one in the node's name. NaN unless there is exactly one. */
function readOnlyNumber({ value, text, node }: IssuedId): number {
  if (typeof value === "number") return value;
  const [number = Number.NaN, ...others] = listNumbers(text.replace(node, ""));
  return others.length === 0 ? number : Number.NaN;
}

function listNumbers(text: string): readonly number[] {
  return (text.match(/\d+/g) ?? []).map(Number);
}

/** Both bounds are NaN if any number is. `Math.min(...numbers)` would overflow the stack in a long run. */
function findRange(numbers: readonly number[]): { readonly min: number; readonly max: number } {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  for (const number of numbers) {
    min = Math.min(min, number);
    max = Math.max(max, number);
  }
  return { min, max };
}
