/**
 * Takes a failing run apart. First it is told as a script, so that nothing in it is left to chance that need not be; then whatever
 * can go, goes: faults, operations, nodes, latencies, odd times. Each step is kept only if the run still fails for the same cause.
 *
 * The time for recovery stays as it was. With less of it, a node that is merely slow would look like one that forgets.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import type { Script } from "@gossip-glomers/simulator";
import type { RunResult } from "../run/run-case.ts";
import {
  calm,
  inStep,
  isImpaired,
  quieter,
  rounded,
  scripted,
  scriptIn,
  withLatency,
  withoutNode,
} from "./changes.ts";
import { accidentsIn, scriptOf, timesNamed } from "./script-of-run.ts";
import type { Trials } from "./trials.ts";

/** So many can be read one by one. */
const MOST_ACCIDENTS = 3;

/** A script is part of the command that repeats the run. With more operations than that a seed says it better. */
const MOST_OPERATIONS = 300;

export async function simplify(found: RunResult, trials: Trials): Promise<RunResult> {
  if (found.ending.kind === "crashed") return found;
  const { operations, faults } = scriptOf(found.ending.judged.run, found.options);
  const times = timesNamed(found);
  const named = operations.filter(({ at }) => times.has(at));
  const tell = (some: Script["operations"]): Promise<RunResult | null> =>
    trials.failure({ ...found, options: scripted(found.options, { faults, operations: some }) });
  // Often it takes no more than the operations that the verdict names.
  const failing = (named.length === 0 ? null : await tell(named)) ?? (await tell(operations));
  if (failing === null) return found;

  let best = failing;
  const attempt = async (options: TestOptions): Promise<boolean> => {
    const failure = await trials.failure({ ...best, options });
    best = failure ?? best;
    return failure !== null;
  };
  const withScript = (changes: Partial<Script>): Promise<boolean> =>
    attempt(scripted(best.options, { ...scriptIn(best.options), ...changes }));
  const reduce = async (): Promise<void> => {
    for (let size = Number.POSITIVE_INFINITY; sizeOf(best) < size; ) {
      size = sizeOf(best);
      const isCalm = !isImpaired(best.options) || (await attempt(calm(best.options)));
      if (!isCalm) for (const options of quieter(best.options)) await attempt(options);
      for (const ms of [best.options.latencyMs, 0]) await attempt(withLatency(best.options, ms));
      for (const node of best.options.nodes) await attempt(withoutNode(best.options, node));
      await minimise(scriptIn(best.options).faults, (faults) => withScript({ faults }));
      await minimise(scriptIn(best.options).operations, (operations) => withScript({ operations }));
    }
  };

  await reduce();
  if (isImpaired(best.options)) {
    // Without latency a request, its answer and what comes of that are all sent at one moment, and no fault can tell them apart.
    if (best.options.latencyMs === 0) await attempt(withLatency(best.options, 10));
    const byChance = best;
    if (await attempt(withAccidents(best))) await reduce();
    // "n1 is slow" says more than twenty messages that were late.
    if (scriptIn(best.options).faults.length > scriptIn(byChance.options).faults.length + MOST_ACCIDENTS)
      best = byChance;
  }
  for (const step of [1, 0.1, 0.01]) if (await attempt(inStep(best.options, step))) break;
  for (const digits of [1, 2, 3]) if (await attempt(rounded(best.options, digits))) break;
  const isShorter = scriptIn(best.options).operations.length <= MOST_OPERATIONS;
  return isShorter || found.options.script !== null ? best : found;
}

function sizeOf({ options }: RunResult): number {
  const { faults, operations } = scriptIn(options);
  return faults.length + operations.length + options.nodes.length;
}

/** What chance did to messages, said one by one. */
function withAccidents({ options, ending }: RunResult): TestOptions {
  if (ending.kind === "crashed") return options;
  const { faults, operations } = scriptIn(options);
  return scripted(calm(options), {
    operations,
    faults: [...faults, ...accidentsIn(ending.judged.run, options.latencyMs)],
  });
}

/**
 * Delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002): what is left of a list
 * when everything has gone that can go. First halves are left out, then quarters, and so on down to single items, so that a
 * thousand idle operations cost twenty runs.
 */
export async function minimise<Item>(
  items: readonly Item[],
  stillFails: (kept: readonly Item[]) => Promise<boolean>,
): Promise<readonly Item[]> {
  if (items.length > 1 && (await stillFails([]))) return [];
  let kept = items;
  for (let size = Math.ceil(kept.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // From the end, since what came last often only came after the damage was done.
    for (let end = kept.length; end > 0; end -= size) {
      const without = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
      if (await stillFails(without)) kept = without;
    }
  }
  return kept;
}
