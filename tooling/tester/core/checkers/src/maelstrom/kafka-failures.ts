/** Recognizes the kafka histories on which Maelstrom's own analysis throws (MAELSTROM.md 14.2). */
import type { Identity } from "../datum/identity.ts";
import type { LogAnalysis } from "../kafka/analysis.ts";
import type { LogCase } from "../kafka/cases.ts";
import { findPhantomCases } from "../kafka/visibility.ts";

/** The `error` in Maelstrom's result for each kind of failure. */
export const FAILURE_ERRORS = {
  phantom: "no-writer-of-value",
  "negative-offset": "IndexOutOfBoundsException",
  "only-empty-polls": "IndexOutOfBoundsException",
  "nothing-polled": "NullPointerException",
} as const;

export type MaelstromFailureKind = keyof typeof FAILURE_ERRORS;

export interface MaelstromFailure {
  readonly kind: MaelstromFailureKind;
  readonly cases: readonly LogCase[];
}

/** @param wasAnyKeyPolled whether any successful poll included at least one key */
export function findMaelstromFailure(
  analysis: LogAnalysis,
  wasAnyKeyPolled: boolean,
): MaelstromFailure | undefined {
  const phantoms = findPhantomCases(analysis);
  if (phantoms.length > 0) return { kind: "phantom", cases: phantoms };

  for (const [key, { log }] of analysis.orders) {
    const [lowest] = log;
    if (lowest !== undefined && lowest.offset < 0) {
      return { kind: "negative-offset", cases: [keyCase(key, lowest.values, [lowest.offset])] };
    }
  }

  const emptyKeys = [...analysis.acknowledgedReads].filter(([, values]) => values.size === 0);
  if (emptyKeys.length > 0)
    return { kind: "only-empty-polls", cases: emptyKeys.map(([key]) => keyCase(key)) };

  return wasAnyKeyPolled ? undefined : { kind: "nothing-polled", cases: [keyCase(null)] };
}

function keyCase(key: Identity, values: readonly Identity[] = [], offsets: readonly number[] = []): LogCase {
  return { record: () => ({}), size: 0, key, values, offsets, operations: [] };
}
