/**
 * Simplifies a failing run in virtual time.
 *
 * The run is first converted to a script, to remove as much randomness as possible. Then faults, operations,
 * nodes and latency are removed greedily, and times are rounded. A step is kept only if the run still fails
 * with the same cause.
 *
 * The recovery time is never shortened: that would make a slow node look like one that loses data.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import type { Script } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-case.ts";
import {
  getScript,
  hasNetworkFaults,
  withEvenSpacing,
  withLatency,
  withoutEachNetworkFault,
  withoutNode,
  withReliableNetwork,
  withRoundedTimes,
  withScript,
} from "./changes.ts";
import { deltaDebug } from "./delta-debug.ts";
import { extractMessageFaults, extractScript, findCitedTimes } from "./extract-script.ts";
import type { Trials } from "./trials.ts";

/** The most faults on single messages that are still easier to read than a random network fault. */
const MAX_MESSAGE_FAULTS = 3;

/** The script becomes part of the replay command. Beyond this size, the original seed is more practical. */
const MAX_SCRIPT_OPERATIONS = 300;

/** Any latency above 0 separates the messages of a causal chain in time. */
const SMALL_LATENCY_MS = 10;

export async function simplify(found: CompletedRun, trials: Trials): Promise<CompletedRun> {
  if (found.outcome.kind === "crashed") return found;
  const { operations, faults } = extractScript(found.outcome.judged.run, found.options);
  const times = findCitedTimes(found);
  const cited = operations.filter(({ at }) => times.has(at));
  const tryOperations = (subset: Script["operations"]): Promise<CompletedRun | null> =>
    trials.tryCandidate({ ...found, options: withScript(found.options, { faults, operations: subset }) });
  // The operations that the finding cites are often enough.
  const failing =
    (cited.length === 0 ? null : await tryOperations(cited)) ?? (await tryOperations(operations));
  if (failing === null) return found;

  const shrinker = new GreedyShrinker(failing, trials);
  await shrinker.removeUntilMinimal();
  await shrinker.scriptNetworkFaults();
  await shrinker.tidyTimes();
  const { best } = shrinker;
  const isShortEnough = getScript(best.options).operations.length <= MAX_SCRIPT_OPERATIONS;
  return isShortEnough || found.options.script !== null ? best : found;
}

class GreedyShrinker {
  /** The simplest run so far that fails with the original cause. */
  best: CompletedRun;
  readonly #trials: Trials;

  constructor(failing: CompletedRun, trials: Trials) {
    this.best = failing;
    this.#trials = trials;
  }

  /** Removing one thing can make another removable, so the passes repeat until the size stops falling. */
  async removeUntilMinimal(): Promise<void> {
    let size = Number.POSITIVE_INFINITY;
    while (scriptSize(this.best) < size) {
      size = scriptSize(this.best);
      await this.#removeNetworkFaults();
      if ((this.#options.preemptMs ?? 0) > 0) await this.#attempt({ ...this.#options, preemptMs: 0 });
      // The first attempt keeps the mean latency, but makes it constant.
      for (const ms of [this.#options.latencyMs, 0]) await this.#attempt(withLatency(this.#options, ms));
      for (const node of this.#options.nodes) await this.#attempt(withoutNode(this.#options, node));
      await deltaDebug(getScript(this.#options).faults, (faults) => this.#attemptScript({ faults }));
      await deltaDebug(getScript(this.#options).operations, (operations) =>
        this.#attemptScript({ operations }),
      );
    }
  }

  /** Replaces a random network fault that is still needed by faults on the few messages that matter. */
  async scriptNetworkFaults(): Promise<void> {
    if (!hasNetworkFaults(this.#options)) return;
    // Without latency, a request and all its consequences are sent at one instant, so a scripted fault could
    // not single out one message.
    if (this.#options.latencyMs === 0) await this.#attempt(withLatency(this.#options, SMALL_LATENCY_MS));
    const withRandomFaults = this.best;
    if (await this.#attempt(withScriptedMessageFaults(this.best))) await this.removeUntilMinimal();
    // "n1 is slow" is easier to understand than twenty delayed messages.
    const addedFaults =
      getScript(this.#options).faults.length - getScript(withRandomFaults.options).faults.length;
    if (addedFaults > MAX_MESSAGE_FAULTS) this.best = withRandomFaults;
  }

  /** Chooses the coarsest spacing, and then the coarsest rounding, with which the run still fails. */
  async tidyTimes(): Promise<void> {
    for (const stepSeconds of [1, 0.1, 0.01]) {
      if (await this.#attempt(withEvenSpacing(this.#options, stepSeconds))) break;
    }
    for (const digits of [1, 2, 3]) {
      if (await this.#attempt(withRoundedTimes(this.#options, digits))) break;
    }
  }

  get #options(): TestOptions {
    return this.best.options;
  }

  async #removeNetworkFaults(): Promise<void> {
    if (!hasNetworkFaults(this.#options)) return;
    if (await this.#attempt(withReliableNetwork(this.#options))) return;
    for (const options of withoutEachNetworkFault(this.#options)) await this.#attempt(options);
  }

  /** Runs with these options, and makes that run the best if it still fails. */
  async #attempt(options: TestOptions): Promise<boolean> {
    const failure = await this.#trials.tryCandidate({ ...this.best, options });
    if (failure !== null) this.best = failure;
    return failure !== null;
  }

  #attemptScript(changes: Partial<Script>): Promise<boolean> {
    return this.#attempt(withScript(this.#options, { ...getScript(this.#options), ...changes }));
  }
}

function scriptSize({ options }: CompletedRun): number {
  const { faults, operations } = getScript(options);
  return faults.length + operations.length + options.nodes.length;
}

/** Replaces the random network faults by scripted faults on the messages that they hit. */
function withScriptedMessageFaults({ options, outcome }: CompletedRun): TestOptions {
  if (outcome.kind === "crashed") return options;
  const { faults, operations } = getScript(options);
  return withScript(withReliableNetwork(options), {
    operations,
    faults: [...faults, ...extractMessageFaults(outcome.judged.run, options.latencyMs)],
  });
}
