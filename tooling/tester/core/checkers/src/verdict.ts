/**
 * The return value of a checker.
 *
 * A history can have two verdicts. The default one follows the definition of the model. Maelstrom's includes
 * its quirks, and `maelstromCompat` selects it. A checker returns the selected verdict, and attaches the
 * other one whenever the two can differ.
 */
import type { DatumRecord } from "@gossip-glomers/trace";

export type Validity = true | false | "unknown";

export interface Verdict<Analysis = unknown> {
  readonly valid: Validity;
  /**
   * The checker's section of results.edn, except for `valid?`. The fields and their order match Maelstrom's.
   */
  readonly result: DatumRecord;
  /** The anomalies that the checker found, with their witness operations. Null if the checker only counts. */
  readonly analysis: Analysis;
  /**
   * The verdict that was not selected, either ours or Maelstrom's. If absent, the two verdicts have the same
   * validity.
   */
  readonly other?: Pick<Verdict, "valid" | "result">;
}

/** One value for our verdict, which follows the model's definition, and one for Maelstrom's. */
export interface BothVerdicts<T> {
  readonly definition: T;
  readonly maelstrom: T;
}

/** Returns the verdict that `maelstromCompat` selects, with the other one attached. */
export function selectVerdict<Analysis>(
  { definition, maelstrom }: BothVerdicts<Verdict<Analysis>>,
  maelstromCompat: boolean,
): Verdict<Analysis> {
  const selected = maelstromCompat ? maelstrom : definition;
  const { valid, result } = maelstromCompat ? definition : maelstrom;
  return { ...selected, other: { valid, result } };
}

/** Combines validities as Jepsen does: false outranks unknown, which outranks true (MAELSTROM.md 17.1). */
export function mergeValidity(parts: Iterable<Validity>): Validity {
  const all = new Set(parts);
  if (all.has(false)) return false;
  return all.has("unknown") ? "unknown" : true;
}
