/** Unique ids: no two acknowledged ids may be equal (MAELSTROM.md 10.2). */
import type { Datum, Operation, Run } from "@gossip-glomers/trace";
import { compareData } from "../datum/compare.ts";
import { identityOf } from "../datum/identity.ts";
import type { Verdict } from "../verdict.ts";

/** Jepsen lists this many of the most frequent duplicates. */
const MAX_LISTED_DUPLICATES = 48;

export interface UniqueIdsAnalysis {
  readonly kind: "unique-ids";
  readonly acknowledged: readonly Operation[];
  /** For each id that was generated more than once, the operations that returned it. */
  readonly duplicates: readonly (readonly Operation[])[];
  /** Two operations whose ids cannot be compared, or null. */
  readonly incomparable: readonly [Operation, Operation] | null;
}

interface IdRange {
  /** The lowest and the highest id, or null if the ids cannot be compared. */
  readonly range: readonly [Datum, Datum] | null;
  readonly incomparable: UniqueIdsAnalysis["incomparable"];
}

export function checkUniqueness(run: Run): Verdict<UniqueIdsAnalysis> {
  const operations = run.history.filter(({ f, process }) => f === "generate" && process !== "nemesis");
  const acknowledged = operations.filter(({ type }) => type === "ok");
  const byId = Map.groupBy(acknowledged, ({ value }) => identityOf(value));
  const duplicates = [...byId.values()].filter((group) => group.length > 1);
  const { range, incomparable } = findRange(acknowledged);
  return {
    valid: duplicates.length === 0,
    result: {
      "attempted-count": operations.filter(({ type }) => type === "invoke").length,
      "acknowledged-count": acknowledged.length,
      "duplicated-count": duplicates.length,
      duplicated: countMostFrequent(duplicates),
      range,
    },
    analysis: { kind: "unique-ids", acknowledged, duplicates, incomparable },
  };
}

/**
 * Maps the most frequent ids to their counts, sorted by id. Like Jepsen, prefers higher ids when counts are
 * tied.
 */
function countMostFrequent(duplicates: readonly (readonly Operation[])[]): ReadonlyMap<Datum, Datum> {
  const counts = duplicates
    .map((group) => [group[0]?.value ?? null, group.length] as const)
    .sort(([a, countA], [b, countB]) => countB - countA || (compareData(b, a) ?? 0))
    .slice(0, MAX_LISTED_DUPLICATES);
  return new Map(counts.sort(([a], [b]) => compareData(a, b) ?? 0));
}

/**
 * Finds the lowest and highest id. Skips null ids, which Jepsen treats as "none yet". If no other ids exist,
 * both ends are null.
 */
function findRange(acknowledged: readonly Operation[]): IdRange {
  let lowest: Datum = null;
  let highest: Datum = null;
  for (const operation of acknowledged) {
    const id = operation.value;
    if (id === null) continue;
    lowest ??= id;
    highest ??= id;
    // Avoid comparing the first id with itself. If that id is a map, `compareData` would report it as
    // incomparable.
    const toLowest = id === lowest ? 0 : compareData(id, lowest);
    const toHighest = id === highest ? 0 : compareData(id, highest);
    if (toLowest === null || toHighest === null) {
      const earlier = acknowledged.find(({ value }) => value === lowest) ?? operation;
      return { range: null, incomparable: [earlier, operation] };
    }
    if (toLowest < 0) lowest = id;
    if (toHighest > 0) highest = id;
  }
  return { range: [lowest, highest], incomparable: null };
}
