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
import type { Run } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import {
  countLines,
  getScript,
  hasRandomNetwork,
  withEarlierStart,
  withLatency,
  withoutFinalPhase,
  withoutIdleClients,
  withRoundedDelays,
  withScript,
} from "./changes.ts";
import { withDistinctValues } from "./distinct-values.ts";
import {
  cutTime,
  type Edit,
  listFaultRemovals,
  listNetworkEdits,
  listOperationRemovals,
  listRemovals,
  listTimeCuts,
  listUnfiredFaultRemovals,
  listWitnessEdits,
  removeIdleFaults,
  TIDYING_EDITS,
} from "./edits.ts";
import { extractScript, findFailureTime, getRun, withActualKills } from "./extract-script.ts";
import { listFinalPhaseEdits } from "./final-operations.ts";
import { narrowFaults } from "./narrow-faults.ts";
import { listNeighbourEdits } from "./neighbours.ts";
import { pinArrivals, pinDraws } from "./pin-network.ts";
import { listScriptedNetworks } from "./script-network.ts";
import { formatCommand, Search } from "./search.ts";
import { countParts, isWithinSize, measure, type RunSize } from "./size.ts";
import type { Trials } from "./trials.ts";

/**
 * The script becomes part of the replay command. Beyond this size, replaying the original seed is more
 * practical.
 */
const MAX_SCRIPT_LINES = 300;

/** With a larger script, applying the faults would take longer than running the nodes. */
const MAX_CONVERTED_LINES = 3000;

/**
 * This latency ensures that a message is sent later than the message that caused it. Any value above 0 would
 * work.
 */
const SMALL_LATENCY_MS = 10;

/** The idle time to keep before a script's first event. Most clusters elect a leader within this time. */
const WARM_UP_SECONDS = 1;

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

/**
 * The share of the remaining budget for removals. Without a limit, removals could leave nothing for the later
 * steps.
 */
const REMOVAL_SHARE = 0.9;

/** The share of the remaining budget for trying other seeds. */
const RESEEDING_SHARE = 0.7;

/**
 * The share of the removal budget to spend while the network is pinned. We spend the rest after converting
 * the pinned network to scripted faults.
 */
const PINNED_SHARE = 0.9;

/**
 * The share of the remaining budget to spend on removals while the network is still random. Such removals
 * succeed only by chance.
 */
const RANDOM_NETWORK_SHARE = 0.3;

/** A reader can follow a run with this many operations and faults. */
const MAX_READABLE_OPERATIONS = 10;
const MAX_READABLE_FAULTS = 10;

/**
 * A scripted network may have this many more faults than the random one that it replaces. It shows which
 * messages matter, and still fails after unrelated edits to the program.
 */
const SCRIPTED_NETWORK_ALLOWANCE = 2;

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
  await search.applyFirst(listFirstCuts(found));
  const unscripted = search.best;
  if (!(await convertToScript(search))) return unscripted;
  await search.applyFirst(listFinalPhaseEdits(search.best));
  await trials.runShortcut(SHORTCUT_SHARE, () => search.applyEach(listNetworkEdits()));
  await trials.runShortcut(SHORTCUT_SHARE, () => search.applyFirst(listWitnessEdits(search.best)));
  await trials.runWithShare(REMOVAL_SHARE, async () => {
    // With brief faults, pin the network first. A brief fault hits only a few messages. Without pinning,
    // nearly every removal changes when those messages are sent.
    if (!found.options.briefFaults) await reduceBeforePinning(search, trials);
    await tryPinnedNetwork(search, trials, limit);
    await search.repeatUntilMinimal(listReductions);
  });
  if (!isSmallEnough(search.best)) {
    await trials.runWithShare(RESEEDING_SHARE, () =>
      search.repeatUntilMinimal(listReductions, SEEDS_PER_EDIT),
    );
  }
  if (mayDropFinalPhase(found)) await search.applyFirst([withoutFinalPhase]);
  await search.applyFirst(listFinalPhaseEdits(search.best));
  const untidy = search.best;
  await search.applyFirst([withDistinctValues]);
  await search.applyFirst(listTimeCuts(search.best));
  // Add some latency before pinning. Otherwise a request and all its effects are sent at the same instant,
  // and faults cannot target them separately.
  if (hasRandomNetwork(search.best.options)) {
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
  const results = isTooLong(search.best, found) ? [unscripted] : [search.best, unscripted];
  return results.find((run) => isWithinSize(run, limit)) ?? found;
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

function listReductions(run: CompletedRun): readonly Edit[] {
  return [
    cutTime(run, 1),
    removeIdleFaults(run),
    (options) => withEarlierStart(options, WARM_UP_SECONDS),
    ...listRemovals(run),
  ];
}

function listFirstCuts(found: CompletedRun): readonly Edit[] {
  const cuts = listTimeCuts(found);
  const firstFinal = getRun(found.outcome).history.find(({ final }) => final === true);
  const showsInFinalPhase = firstFinal !== undefined && findFailureTime(found) >= firstFinal.time;
  if (!mayDropFinalPhase(found) || showsInFinalPhase) return cuts;
  const cutsWithoutFinalPhase = cuts.map(
    (cut): Edit =>
      (options) =>
        withoutFinalPhase(cut(options)),
  );
  return [...cutsWithoutFinalPhase, withoutFinalPhase, ...cuts];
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

/** Returns whether the script still fails. */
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

/**
 * Removes faults and operations together. This often makes the run fail earlier, so later trials are cheap.
 * `reduceWithPinnedNetwork` lacks this benefit, because it removes the operations first and the faults
 * afterwards.
 */
async function reduceBeforePinning(search: Search, trials: Trials): Promise<void> {
  const reduce = () => search.repeatUntilMinimal(listReductions);
  if (!hasRandomNetwork(search.best.options)) return reduce();
  if (getScript(search.best.options).faults.length > MAX_READABLE_FAULTS)
    await trials.runShortcut(RANDOM_NETWORK_SHARE, reduce);
}

/**
 * Removes operations on a pinned network, converts the pins to scripted faults, and minimises the faults.
 * Returns null if the failure no longer reproduces.
 */
async function reduceWithPinnedNetwork(start: CompletedRun, trials: Trials): Promise<CompletedRun | null> {
  const search = new Search(start, trials);
  await trials.runWithShare(PINNED_SHARE, async () => {
    const hasArrivals = await tryPinning(search, pinArrivals);
    if (!hasArrivals && !(await tryPinning(search, pinDraws))) return;
    // Removals can change which writes a power loss destroys, so try a second seed. We can do so only after
    // `pinArrivals`, because the result of `pinDraws` depends on the seed.
    const hasPowerLoss = getScript(start.options).faults.some(({ verb }) => verb === "power-loss");
    await search.applyFirst(listNeighbourEdits(search.best), hasArrivals && hasPowerLoss ? 2 : 1);
    // Pinned arrivals survive removals better than pinned draws, so try them again on the smaller run.
    if (!hasArrivals) await tryPinning(search, pinArrivals);
    await search.applyFirst([removeIdleFaults(search.best)]);
    await search.repeatUntilMinimal((run) => [...listOperationRemovals(run), cutTime(run, 1)]);
    await search.applyFirst([removeIdleFaults(search.best)]);
  });
  if (!(await convertNetworkToScript(search, start))) return null;
  await trials.runWithShare(REMOVAL_SHARE, async () => {
    await search.applyEach(listFaultRemovals(search.best));
    await search.repeatUntilMinimal(listReductions);
  });
  return search.best;
}

function tryPinning(search: Search, pin: (run: Run, options: TestOptions) => TestOptions): Promise<boolean> {
  return search.applyFirst([(options) => pin(getRun(search.best.outcome), options)]);
}

/**
 * Tries to replace the pinned network with scripted faults. Returns whether a script reproduced the failure.
 */
function convertNetworkToScript(search: Search, unpinned: CompletedRun): Promise<boolean> {
  const run = getRun(search.best.outcome);
  const scripts = listScriptedNetworks(
    run,
    withActualKills(run, search.best.options),
    unpinned.options.latencyMs,
  )
    .flatMap((script) => [withRoundedDelays(script), script])
    .filter((script) => countLines(script) <= MAX_CONVERTED_LINES);
  return search.applyFirst(scripts.map((script) => () => script));
}

/**
 * Pins the network and reduces the run. Does nothing if removals are likely to work without pinning. Keeps
 * the result only if it is simpler, which is not guaranteed: twenty scripted losses are harder to understand
 * than a 5 % loss rate.
 */
async function tryPinnedNetwork(search: Search, trials: Trials, limit: RunSize): Promise<void> {
  // A long run with faults needs pinning even if its latency is constant. A removal still changes how long
  // requests queue, and which messages a fault hits.
  const { operations, faults } = getScript(search.best.options);
  const isLongWithFaults = operations.length > MAX_READABLE_OPERATIONS && faults.length > 0;
  if (!hasRandomNetwork(search.best.options) && !isLongWithFaults) return;
  const scripted = await reduceWithPinnedNetwork(search.best, trials);
  if (scripted === null || !isWithinSize(scripted, limit)) return;
  const size = measure(scripted);
  if (size.faults > limit.faults) {
    // The script has more faults than the original run. Try shrinking on the random network instead, and keep
    // that result if it is short enough to read.
    await trials.runShortcut(RANDOM_NETWORK_SHARE, () => search.repeatUntilMinimal(listReductions));
    if (getScript(search.best.options).operations.length <= MAX_READABLE_OPERATIONS) return;
  }
  const allowance = hasRandomNetwork(search.best.options) ? SCRIPTED_NETWORK_ALLOWANCE : 0;
  if (countParts(size) <= countParts(measure(search.best)) + allowance) search.accept(scripted);
}
