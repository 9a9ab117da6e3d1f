/**
 * Recognises schemes that cannot make unique ids:
 *
 *     a constant                  null, null, null
 *     a rounded number            1581026289464004600, 1581026289464004600
 *     a timestamp                 "n1-1767284929691", "n1-1767284929691"
 *     a small random number       31377, 1502, 664, 49959, 664
 *
 * A few ids can fit any of these by chance, so each recogniser demands that all ids of the run fit.
 */
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import type { IssuedId, IssuedIds } from "./issued-ids.ts";

export function explainIdScheme(ids: IssuedIds): Cause | undefined {
  return (
    explainConstantId(ids) ?? explainRounding(ids) ?? explainTimestamps(ids) ?? explainSmallRandomRange(ids)
  );
}

/** With only two ids, "all are the same" would repeat the headline. */
const MIN_CONSTANT_IDS = 3;

function explainConstantId({ all }: IssuedIds): Cause | undefined {
  const [first] = all;
  if (first === undefined || all.length < MIN_CONSTANT_IDS) return undefined;
  if (all.some(({ text }) => text !== first.text)) return undefined;
  const advice = first.value === null ? phrase("advice-id-not-set") : undefined;
  return cause({ kind: "ids-all-equal", count: all.length }, advice);
}

/** A 64-bit float has 53 significant bits. */
const FLOAT_PRECISION_BITS = 53;

/**
 * Recognises large ids, such as Snowflake's, that lost their low bits in a float. Above 2^53, at most every
 * second integer is a float. So if all ids are floats, they have been rounded.
 */
function explainRounding({ all, repeatsAcrossNodes }: IssuedIds): Cause | undefined {
  if (!all.every(isFloat64)) return undefined;
  const magnitudes = all.map(({ text }) => Math.abs(Number(text)));
  const { min, max } = findRange(magnitudes);
  if (max <= 2 ** FLOAT_PRECISION_BITS) return undefined;

  const bitCount = Math.floor(Math.log2(max)) + 1;
  const spacing = 2 ** (bitCount - FLOAT_PRECISION_BITS);
  const claim: Claim = { kind: "ids-look-rounded", count: all.length, spacing };
  const sendsStrings = all.some(({ value }) => typeof value === "string");
  if (sendsStrings) return cause(claim, phrase("advice-rounded-before-string"));
  // Nodes that collide more often than by chance compute the same ids, so nothing in an id tells them apart.
  const floatCount = (max - min) / spacing + 1;
  const computeSameIds = repeatsAcrossNodes && repeatsBeyondChance(magnitudes, floatCount);
  if (computeSameIds) return cause(claim, phrase("advice-node-bits-missing-or-rounded"));
  return cause(claim, phrase("advice-send-id-as-string", { needsName: repeatsAcrossNodes }));
}

/** Whether an id is a number that a float can hold, or the decimal form of one. */
function isFloat64({ value, text }: IssuedId): boolean {
  if (typeof value === "number") return true;
  // The limit on digits keeps the float finite, without which `BigInt` would throw.
  if (!/^-?\d{1,30}$/.test(text)) return false;
  const float = Number(text);
  // JavaScript and Go print a large float as its shortest decimal form, and Python as its exact value.
  return String(float) === text || BigInt(float) === BigInt(text);
}

const TICKS_PER_SECOND = { seconds: 1, milliseconds: 1e3, microseconds: 1e6, nanoseconds: 1e9 } as const;
const TIME_UNITS = ["seconds", "milliseconds", "microseconds", "nanoseconds"] as const;

/** The years 2014 to 2065. */
const PLAUSIBLE_UNIX_SECONDS = { min: 1.4e9, max: 3e9 };

/** A timestamp in seconds lags by up to one second, and a busy node may reply later still. */
const MAX_TIMESTAMP_SPREAD_SECONDS = 2;

/** Recognises ids that rely on a clock. The same number of every id, such as the second, must follow it. */
function explainTimestamps(ids: IssuedIds): Cause | undefined {
  const { all, byNode, repeatsWithinNode, repeatsAcrossNodes } = ids;
  const numberCount = listNumbers(all[0]?.text ?? "").length;
  for (let index = 0; index < numberCount; index++) {
    const readNumber = ({ text }: IssuedId): number => listNumbers(text)[index] ?? Number.NaN;
    // The time at which a node started is also a Unix time, but it never changes.
    const changes = [...byNode.values()].some((nodeIds) => new Set(nodeIds.map(readNumber)).size > 1);
    if (!changes) continue;

    const unit = TIME_UNITS.find((candidate) =>
      followsUnixTime(all, (id) => readNumber(id) / TICKS_PER_SECOND[candidate]),
    );
    if (unit === undefined) continue;
    const advice = phrase("advice-add-to-id", {
      needsName: repeatsAcrossNodes,
      needsCounter: repeatsWithinNode,
    });
    return cause({ kind: "ids-contain-time", count: all.length, unit }, advice);
  }
  return undefined;
}

/**
 * The trace counts time from the start of the run. So a clock reading minus the time of its reply gives the
 * Unix time of that start, which must be plausible, and the same for all ids.
 */
function followsUnixTime(ids: readonly IssuedId[], readSeconds: (id: IssuedId) => number): boolean {
  const runStart = findRange(ids.map((id) => readSeconds(id) - id.issuedAt / 1e9));
  const isPlausible = runStart.min > PLAUSIBLE_UNIX_SECONDS.min && runStart.max < PLAUSIBLE_UNIX_SECONDS.max;
  return isPlausible && runStart.max - runStart.min <= MAX_TIMESTAMP_SPREAD_SECONDS;
}

/** The two statistical tests below say nothing about fewer ids. */
const MIN_RANDOM_IDS = 20;

/** Half of all random numbers are below their predecessor. A counter's are only where it wraps. */
const MIN_DESCENT_SHARE = 0.3;

/**
 * Recognises random ids from too small a range. They must be in no order, and repeat as often as by chance.
 */
function explainSmallRandomRange({ all, byNode }: IssuedIds): Cause | undefined {
  if (all.length < MIN_RANDOM_IDS) return undefined;
  const draws = all.map(readSoleNumber);
  if (draws.some(Number.isNaN)) return undefined;

  let descentCount = 0;
  for (const nodeIds of byNode.values()) descentCount += countDescents(nodeIds.map(readSoleNumber));
  if (descentCount <= MIN_DESCENT_SHARE * all.length) return undefined;

  const { min, max } = findRange(draws);
  if (!repeatsAsByChance(draws, max - min)) return undefined;
  const claim: Claim = { kind: "ids-in-small-range", count: all.length, min, max };
  return cause(claim, phrase("advice-larger-random-range"));
}

/** Counts the numbers that are below their predecessor. */
function countDescents(numbers: readonly number[]): number {
  return numbers.filter((number, index) => number < (numbers[index - 1] ?? number)).length;
}

/**
 * The birthday problem: n random draws from r values give about n²/2r duplicates. That count is roughly
 * Poisson-distributed, and two standard deviations are allowed.
 */
function compareWithChance(draws: readonly number[], rangeSize: number) {
  const duplicateCount = draws.length - new Set(draws).size;
  const expectedCount = draws.length ** 2 / (2 * rangeSize);
  return { excess: duplicateCount - expectedCount, tolerance: 2 * Math.sqrt(expectedCount) };
}

function repeatsAsByChance(draws: readonly number[], rangeSize: number): boolean {
  const { excess, tolerance } = compareWithChance(draws, rangeSize);
  return Math.abs(excess) < tolerance;
}

/** One duplicate is not counted: however unlikely it was, it is why the run is being explained. */
function repeatsBeyondChance(draws: readonly number[], rangeSize: number): boolean {
  const { excess, tolerance } = compareWithChance(draws, rangeSize);
  return excess - 1 > tolerance;
}

/** Returns the id's number, apart from the one in the node's name. NaN unless there is exactly one. */
function readSoleNumber({ value, text, node }: IssuedId): number {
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
