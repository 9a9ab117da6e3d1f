/**
 * Collects the evidence that a key's history is invalid. This requires extra searches, so we do it only on
 * demand.
 */
import { lazily } from "@gossip-glomers/trace";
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
  /**
   * Where the search got stuck. If `searchWithoutMerging` ran, this may list more states than the original
   * search did.
   */
  readonly deadEnd: DeadEnd;
  /** The operations that contradict each other. See `ModelWitness`. */
  readonly witness: readonly DescribedCall[];
  /** The witness assumes that this many earlier operations happened as recorded. */
  readonly assumedCount: number;
  /**
   * Failed operations that would explain the blocked operation if they had actually taken effect. Any one is
   * enough. The latest comes first.
   */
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
  const { entries, skippedCount } = partition;
  return lazily(() => {
    const { entries: witness, assumedCount } = findWitness(model, entries, blocked);
    const hasMergedStates = deadEnd.hasMoreStates && model.leadsTo !== undefined;
    const unmerged = hasMergedStates ? searchWithoutMerging(model, partition, blocked) : null;
    return {
      deadEnd: unmerged ?? deadEnd,
      witness: witness.map(describeEntry),
      assumedCount: skippedCount + assumedCount,
      suspectFailures: findSuspectFailures(model, calls, partition, blocked),
    };
  });
}

/**
 * Repeats the search without the model's `leadsTo` hint. Returns null if the search takes too long.
 *
 * The hint merges all states that no read can observe. The report needs those states separately, to list them
 * for the blocked read.
 */
function searchWithoutMerging(model: AnyModel, partition: Partition, blocked: ModelEntry): DeadEnd | null {
  const search = new ModelSearch(new StateMachine(model, { hasLookahead: false }), partition.entries);
  const isComplete = search.run(UNMERGED_SEARCH_STEPS) === "exhausted" && search.blocked === blocked;
  return isComplete ? describeDeadEnd(model, partition, search) : null;
}
