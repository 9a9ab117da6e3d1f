/** Collects the evidence for an invalid key. That takes further searches, so it waits until somebody asks. */
import { lazily } from "../lazily.ts";
import { type DeadEnd, describeDeadEnd, describeEntry } from "./dead-end.ts";
import type { DescribedCall } from "./describe-call.ts";
import type { AnyModel, ModelEntry } from "./partitions.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";
import { findWitness } from "./witness.ts";

const UNMERGED_SEARCH_STEPS = 50_000;

export interface Counterexample {
  /** The verdict's dead end, or the same with a more complete list of states. */
  readonly deadEnd: DeadEnd;
  /** The operations that contradict each other. See `ModelWitness`. */
  readonly witness: readonly DescribedCall[];
  readonly assumedCount: number;
}

export function deferCounterexample(
  model: AnyModel,
  entries: readonly ModelEntry[],
  blocked: ModelEntry,
  deadEnd: DeadEnd,
): () => Counterexample {
  return lazily(() => {
    const { entries: witness, assumedCount } = findWitness(model, entries, blocked);
    const hasMergedStates = deadEnd.hasMoreStates && model.leadsTo !== undefined;
    const unmerged = hasMergedStates ? searchWithoutMerging(model, entries, blocked) : null;
    return { deadEnd: unmerged ?? deadEnd, witness: witness.map(describeEntry), assumedCount };
  });
}

/** `leadsTo` merges just the states that a reader wants to see. A short search without it lists them. */
function searchWithoutMerging(
  model: AnyModel,
  entries: readonly ModelEntry[],
  blocked: ModelEntry,
): DeadEnd | null {
  const search = new ModelSearch(new StateMachine(model, { hasLookahead: false }), entries);
  const isComplete = search.run(UNMERGED_SEARCH_STEPS) === "exhausted" && search.blocked === blocked;
  return isComplete ? describeDeadEnd(model, entries, search) : null;
}
