/**
 * Removes faults, operations and nodes from a scripted run. This is step 5 of `simplify.ts`.
 *
 * On a random network, removing one message changes the fate of all later ones, so most removals lose the
 * failure. We therefore *pin* the network (`pin-network.ts`), remove operations, and then convert the pinned
 * network into scripted faults (`script-network.ts`).
 */
import type { TestOptions } from "@gossip-glomers/engine";
import type { Run } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { countLines, getScript, hasRandomNetwork, withEarlierStart, withRoundedDelays } from "./changes.ts";
import {
  cutTime,
  type Edit,
  listFaultRemovals,
  listOperationRemovals,
  listRemovals,
  removeIdleFaults,
} from "./edits.ts";
import { getRun, withActualKills } from "./extract-script.ts";
import { listNeighbourEdits } from "./neighbours.ts";
import { pinArrivals, pinDraws } from "./pin-network.ts";
import { listScriptedNetworks } from "./script-network.ts";
import { Search } from "./search.ts";
import { countRemovable, isWithinSize, measure, type RunSize } from "./size.ts";
import type { Trials } from "./trials.ts";

/** With a larger script, applying the faults would take longer than running the nodes. */
const MAX_CONVERTED_LINES = 3000;

/** The idle time to keep before a script's first event. Most clusters elect a leader within this time. */
const WARM_UP_SECONDS = 1;

/**
 * The share of the remaining budget for removals. Without a limit, removals could leave nothing for the later
 * steps.
 */
export const REMOVAL_SHARE = 0.9;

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

export function listReductions(run: CompletedRun): readonly Edit[] {
  return [
    cutTime(run, 1),
    removeIdleFaults(run),
    (options) => withEarlierStart(options, WARM_UP_SECONDS),
    ...listRemovals(run),
  ];
}

/**
 * Removes faults and operations together. This often makes the run fail earlier, so later trials are cheap.
 * `reduceWithPinnedNetwork` lacks this benefit, because it removes the operations first and the faults
 * afterwards.
 */
export async function reduceBeforePinning(search: Search, trials: Trials): Promise<void> {
  const reduce = () => search.repeatUntilMinimal(listReductions);
  if (!hasRandomNetwork(search.best.options)) return reduce();
  if (getScript(search.best.options).faults.length > MAX_READABLE_FAULTS)
    await trials.runShortcut(RANDOM_NETWORK_SHARE, reduce);
}

/**
 * Pins the network and reduces the run. Does nothing if removals are likely to work without pinning. Keeps
 * the result only if it is simpler, which is not guaranteed: twenty scripted losses are harder to understand
 * than a 5 % loss rate.
 */
export async function tryPinnedNetwork(search: Search, trials: Trials, limit: RunSize): Promise<void> {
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
  if (countRemovable(size) <= countRemovable(measure(search.best)) + allowance) search.accept(scripted);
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
