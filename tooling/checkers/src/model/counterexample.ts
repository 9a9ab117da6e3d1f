/** Collects the evidence for an invalid key. This is lazy, because it requires further searches. */
import { lazily } from "@gossip-glomers/history";
import { type DeadEnd, describeDeadEnd, describeEntry } from "./dead-end.ts";
import type { DescribedCall } from "./describe-call.ts";
import type { AnyModel, ModelEntry, Partition } from "./partitions.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";
import { findSuspectFailures } from "./suspect-failures.ts";
import { findWitness } from "./witness.ts";

/** The budget of `searchWithoutMerging`, which only improves the report. */
const UNMERGED_SEARCH_STEPS = 50_000;

export interface Counterexample {
  /** Where the search got stuck, possibly with more states than the original search listed. */
  readonly deadEnd: DeadEnd;
  /** The operations that contradict each other. See `ModelWitness`. */
  readonly witness: readonly DescribedCall[];
  /** How many earlier operations the witness takes as given. */
  readonly assumedCount: number;
  /** Failed operations, latest first. If any one of them took effect, the blocked operation is legal. */
  readonly suspectFailures: readonly DescribedCall[];
}

/** @param calls the calls on all keys. Unlike `partition`, this includes failed calls. */
export function deferCounterexample(
  model: AnyModel,
  calls: readonly RecordedCall[],
  partition: Partition,
  blocked: ModelEntry,
  deadEnd: DeadEnd,
): () => Counterexample {
  const { entries } = partition;
  return lazily(() => {
    const { entries: witness, assumedCount } = findWitness(model, entries, blocked);
    const hasMergedStates = deadEnd.hasMoreStates && model.leadsTo !== undefined;
    const unmerged = hasMergedStates ? searchWithoutMerging(model, entries, blocked) : null;
    return {
      deadEnd: unmerged ?? deadEnd,
      witness: witness.map(describeEntry),
      assumedCount,
      suspectFailures: findSuspectFailures(model, calls, partition, blocked),
    };
  });
}

/**
 * Repeats the search without the model's `leadsTo` hint. With the hint, the search merges all states that no
 * read can observe. But the report needs to list those states for the blocked read. Returns null if the
 * search takes too long.
 */
function searchWithoutMerging(
  model: AnyModel,
  entries: readonly ModelEntry[],
  blocked: ModelEntry,
): DeadEnd | null {
  const search = new ModelSearch(new StateMachine(model, { hasLookahead: false }), entries);
  const isComplete = search.run(UNMERGED_SEARCH_STEPS) === "exhausted" && search.blocked === blocked;
  return isComplete ? describeDeadEnd(model, entries, search) : null;
}
