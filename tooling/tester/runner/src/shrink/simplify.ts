/**
 * Simplifies a failing run, in virtual or in real time.
 *
 * This is delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002):
 * it removes halves, then quarters, and so on, and keeps each edit after which the run still fails with the same
 * cause. A distributed system is chaotic, so the steps that disturb it least come first:
 *
 * 1. End the run at its failure.
 * 2. Replace the random operations and faults by a script of those that occurred, and the final phase by the
 *    operations that the report cites (final-operations.ts).
 * 3. Take the randomness out of the network.
 * 4. Keep only the operations that the report cites. If that works, all later trials are cheap.
 * 5. Remove and merge faults, and remove operations and nodes. If the network is still random, or a run with
 *    faults is still long, remove operations on a pinned network (pin-network.ts).
 * 6. Round the times, and make the values distinct (distinct-values.ts).
 * 7. Narrow the delays and repeats to the messages that matter (narrow-faults.ts).
 *
 * Nodes draw random numbers sequentially, so removing a request may let a different node win an election,
 * which the scripted faults then miss. No script can prevent that, so step 5 also tries other seeds once it
 * is stuck.
 *
 * The recovery time stays: a shorter one would make a slow node look like one that loses data.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import type { ScriptedFault } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-test.ts";
import {
  countLines,
  getScript,
  hasRandomNetwork,
  withLatency,
  withoutFinalPhase,
  withoutIdleClients,
  withScript,
} from "./changes.ts";
import { findFailureTime } from "./cited-operations.ts";
import { withDistinctValues } from "./distinct-values.ts";
import {
  type Edit,
  listNetworkEdits,
  listOperationRemovals,
  listRemovals,
  listTimeCuts,
  listUnfiredFaultRemovals,
  listWitnessEdits,
  TIDYING_EDITS,
} from "./edits.ts";
import { extractScript, getRun } from "./extract-script.ts";
import { listFinalPhaseEdits } from "./final-operations.ts";
import { narrowFaults } from "./narrow-faults.ts";
import { listReductions, REMOVAL_SHARE, reduceBeforePinning, tryPinnedNetwork } from "./reduce.ts";
import { formatCommand, Search } from "./search.ts";
import { isWithinSize, measure, type RunSize } from "./size.ts";
import type { Trials } from "./trials.ts";

/**
 * The script becomes part of the replay command. Beyond this size, replaying the original seed is more
 * practical.
 */
const MAX_SCRIPT_LINES = 300;

/**
 * This latency ensures that a message is sent later than the message that caused it. Any value above 0 would
 * work.
 */
const SMALL_LATENCY_MS = 10;

/**
 * How many seeds to try per edit. With three nodes, this gives any one node a 90% chance to win the election
 * at least once.
 */
const SEEDS_PER_EDIT = 6;

/**
 * The share of the remaining budget for each early step. Early trials are costly, because they still repeat
 * most of the run.
 */
const SHORTCUT_SHARE = 0.1;

/** The share of the remaining budget for trying other seeds. */
const RESEEDING_SHARE = 0.7;

export type SizeTest = (run: CompletedRun) => boolean;

/**
 * Returns the simplest run found in virtual time, which may be `found`.
 *
 * @param limit - the maximum size of a simplified run
 */
export async function simplify(
  found: CompletedRun,
  trials: Trials,
  limit: RunSize = measure(found),
  isSmallEnough: SizeTest = () => false,
): Promise<CompletedRun> {
  const search = new Search(found, trials);
  // Step 1.
  await search.applyFirst(listFirstCuts(found));
  const unscripted = search.best;
  // Step 2.
  if (!(await convertToScript(search))) return unscripted;
  await search.applyFirst(listFinalPhaseEdits(search.best));
  // Steps 3 and 4.
  await trials.runShortcut(SHORTCUT_SHARE, () => search.applyEach(listNetworkEdits()));
  await trials.runShortcut(SHORTCUT_SHARE, () => search.applyFirst(listWitnessEdits(search.best)));
  // Step 5.
  await trials.runWithShare(REMOVAL_SHARE, async () => {
    // With brief faults, pin the network first. A brief fault hits only a few messages. Without pinning,
    // nearly every removal changes when those messages are sent.
    if (!found.options.briefFaults) await reduceBeforePinning(search, trials);
    await tryPinnedNetwork(search, trials, limit);
    await search.repeatUntilMinimal(listReductions);
  });
  if (!isSmallEnough(search.best))
    await trials.runWithShare(RESEEDING_SHARE, () =>
      search.repeatUntilMinimal(listReductions, SEEDS_PER_EDIT),
    );
  // The smaller run may no longer need its final phase, so try again to remove that phase.
  if (mayDropFinalPhase(found)) await search.applyFirst([withoutFinalPhase]);
  await search.applyFirst(listFinalPhaseEdits(search.best));
  // Steps 6 and 7.
  await tidyScript(search, trials, limit);

  const results = isTooLong(search.best, found) ? [unscripted] : [search.best, unscripted];
  return results.find((run) => isWithinSize(run, limit)) ?? found;
}

/** Makes a minimal script easy to read. */
async function tidyScript(search: Search, trials: Trials, limit: RunSize): Promise<void> {
  const untidy = search.best;
  await search.applyFirst([withDistinctValues]);
  await search.applyFirst(listTimeCuts(search.best));
  if (hasRandomNetwork(search.best.options)) {
    // Add some latency before pinning. Otherwise a request and all its effects are sent at the same instant,
    // and faults cannot target them separately.
    if (search.best.options.latencyMs === 0)
      await search.applyFirst([(options) => withLatency(options, SMALL_LATENCY_MS)]);
    await tryPinnedNetwork(search, trials, limit);
  }
  for (const edits of TIDYING_EDITS) await search.applyFirst(edits);
  await narrowFaults(search);
  // Try removing operations again, because new values or times may have made some unnecessary.
  if (search.best !== untidy) await search.repeatUntilMinimal(listOperationRemovals);
  await search.repeatUntilMinimal(listUnfiredFaultRemovals);
  await search.applyFirst([withoutIdleClients]);
}

/** Simplifies a real-time failure. Returns the last few failing runs, ending with the simplest. */
export async function listSimplifications(
  found: CompletedRun,
  trials: Trials,
): Promise<readonly CompletedRun[]> {
  // Assume that the full script reproduces the failure. Checking this would use much of the budget, and prove
  // little.
  const search = new Search({ ...found, options: toScriptedOptions(found) }, trials);
  if (mayDropFinalPhase(found)) await search.applyFirst([withoutFinalPhase]);
  await search.repeatUntilMinimal((run) => [...listTimeCuts(run), ...listRemovals(run)]);
  for (const edits of TIDYING_EDITS) await search.applyFirst(edits);
  return isTooLong(search.best, found) ? [] : search.improvements;
}

function isTooLong(simplified: CompletedRun, found: CompletedRun): boolean {
  return found.options.script === null && countLines(simplified.options) > MAX_SCRIPT_LINES;
}

/**
 * Lists edits that end the run earlier. If the failure precedes the final phase, the first edits drop that
 * phase too.
 */
function listFirstCuts(found: CompletedRun): readonly Edit[] {
  const cuts = listTimeCuts(found);
  const firstFinal = getRun(found.outcome).history.find(({ final }) => final === true);
  const showsInFinalPhase = firstFinal !== undefined && findFailureTime(found) >= firstFinal.time;
  if (!mayDropFinalPhase(found) || showsInFinalPhase) return cuts;
  const alsoDropFinalPhase =
    (cut: Edit): Edit =>
    (options) =>
      withoutFinalPhase(cut(options));
  return [...cuts.map(alsoDropFinalPhase), withoutFinalPhase, ...cuts];
}

/**
 * Whether the failure seems independent of the final phase. Dropping that phase removes operations from every
 * candidate, and saves seconds in real time.
 */
function mayDropFinalPhase({ options, outcome }: CompletedRun): boolean {
  if (!options.finalPhase || outcome.kind === "crashed") return false;
  const { run, findings } = outcome.judged;
  return !findings[0]?.operations.some((index) => run.history[index]?.final === true);
}

/** Shrinks a scripted run by removing operations. Changes nothing else. */
export async function removeOperations(found: CompletedRun, trials: Trials): Promise<CompletedRun> {
  const search = new Search(found, trials);
  await search.repeatUntilMinimal(listOperationRemovals);
  return search.best;
}

function toScriptedOptions({ outcome, options }: CompletedRun): TestOptions {
  return withScript(options, extractScript(getRun(outcome), options));
}

/**
 * Replaces the best run's random operations and faults with a script. Returns whether the script still fails.
 */
async function convertToScript(search: Search): Promise<boolean> {
  const exact = toScriptedOptions(search.best);
  if (formatCommand(exact) === formatCommand(search.best.options)) return true;
  const { faults, operations } = getScript(exact);
  // Also try starting the faults 1 ns later. With `--aim`, a fault starts just after the event that triggers
  // it, whereas a scripted fault at the same instant may start just before it.
  const late = withScript(exact, { operations, faults: faults.map(startAfterInstant) });
  return search.applyFirst([() => exact, () => late]);
}

function startAfterInstant(fault: ScriptedFault): ScriptedFault {
  return fault.point === undefined && fault.to > fault.from + 1 ? { ...fault, from: fault.from + 1 } : fault;
}
