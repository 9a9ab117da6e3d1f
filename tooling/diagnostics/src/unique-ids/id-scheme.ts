/**
 * Recognises schemes that cannot make unique ids:
 *
 *     a constant                  null, null, null
 *     a rounded number            1581026289464004600, 1581026289464004600
 *
 * A few ids can fit any of these by chance, so each recogniser demands that all ids of the run fit.
 */
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import type { IssuedId, IssuedIds } from "./issued-ids.ts";

export function explainIdScheme(ids: IssuedIds): Cause | undefined {
  return explainConstantId(ids) ?? explainRounding(ids);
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
  const max = magnitudes.reduce((a, b) => Math.max(a, b), 0);
  if (max <= 2 ** FLOAT_PRECISION_BITS) return undefined;

  const bitCount = Math.floor(Math.log2(max)) + 1;
  const spacing = 2 ** (bitCount - FLOAT_PRECISION_BITS);
  const claim: Claim = { kind: "ids-look-rounded", count: all.length, spacing };
  // A string is not rounded on its way, so the node had rounded the number before.
  if (all.some(({ value }) => typeof value === "string")) return cause(claim);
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
