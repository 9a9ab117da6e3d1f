/**
 * Looks for an operation that failed definitely, but may have taken effect.
 *
 * The search assumes that a failed operation changed nothing. If a node applied it anyway, the search blames
 * a later, correct reply, and the witness omits the failed operation. So this repeats the search, treating
 * one failed operation at a time as indeterminate.
 */
import { SearchRunner } from "../linearizability/search-runner.ts";
import { type DescribedCall, describeCall } from "./describe-call.ts";
import { ModelError } from "./model-error.ts";
import { type AnyModel, type ModelEntry, type Partition, partitionCalls } from "./partitions.ts";
import type { RecordedCall } from "./recorded-operations.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";

/** Only the latest failed updates of the key are tried. */
const MAX_CANDIDATES = 8;

/** One search gets this many steps, plus `TRIAL_STEPS_PER_OP` for each operation. */
const TRIAL_STEPS = 20_000;
const TRIAL_STEPS_PER_OP = 20;
/** The total step budget, shared by all searches. */
const TOTAL_STEPS = 300_000;

/**
 * Returns the suspect failures, latest first. We suspect a failed operation if applying it makes the history
 * linearizable up to the completion of `blocked`.
 *
 * @param calls the calls for all keys, in invocation order
 */
export function findSuspectFailures(
  model: AnyModel,
  calls: readonly RecordedCall[],
  { key, entries, skippedCount }: Partition,
  blocked: ModelEntry,
): readonly DescribedCall[] {
  const relevant = entries.filter(({ invokedAt }) => invokedAt < blocked.completedAt);
  const runner = new SearchRunner({ configurations: TOTAL_STEPS });
  function runTrial(trial: readonly ModelEntry[]) {
    const search = new ModelSearch(new StateMachine(model), trial, blocked.completedAt + 1);
    return runner.run(search, TRIAL_STEPS + TRIAL_STEPS_PER_OP * trial.length);
  }

  // A failure among the skipped operations cannot be tried, because the model starts after them.
  const start = skippedCount === 0 ? 0 : (entries[0]?.invokedAt ?? 0);
  const failures = calls
    .filter(({ recorded }) => recorded.invokedAt >= start)
    .filter(({ recorded }) => recorded.type === "fail" && recorded.invokedAt < blocked.completedAt)
    .filter((call) => call !== blocked.call);
  const suspects: DescribedCall[] = [];
  let candidateCount = 0;
  for (const call of failures.reverse()) {
    if (candidateCount === MAX_CANDIDATES || runner.isStopped) break;
    try {
      const [partition] = partitionCalls([toIndeterminate(call)], model);
      // Skip the call if it is a read, or belongs to another key.
      const candidate = partition?.key === key ? partition.entries[0] : undefined;
      if (candidate === undefined) continue;
      candidateCount++;
      const others = relevant.filter((entry) => entry.call !== call);
      // A listed error, such as "empty", shows that the node handled the call, so any effect precedes the
      // reply. Otherwise a harmless dequeue on an empty queue could "explain" any value that is lost later.
      const wasObservation = others.length < relevant.length;
      const applied = wasObservation ? { ...candidate, completedAt: call.recorded.completedAt } : candidate;
      const relaxed = [...others, applied].sort((a, b) => a.invokedAt - b.invokedAt);
      if (runTrial(relaxed) !== "reached-goal") continue;
      // The trial may have passed only because it ignored the call's error reply, which can constrain the
      // state. To find out, search again without the call. If that search passes too, nothing suggests that
      // the call took effect.
      if (wasObservation && runTrial(others) !== "exhausted") continue;
      suspects.push(describeCall(call, candidate.op));
    } catch (error) {
      // Ignore errors from the model, because these trials do not affect the verdict.
      if (!(error instanceof ModelError)) throw error;
    }
  }
  return suspects;
}

function toIndeterminate(call: RecordedCall): RecordedCall {
  const completedAt = Number.POSITIVE_INFINITY;
  return {
    ...call,
    recorded: Object.freeze({ ...call.recorded, type: "info", error: undefined, completedAt }),
  };
}
