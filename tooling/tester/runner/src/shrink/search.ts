/**
 * Tries edits on a failing run. As in C-Reduce, several edits can be tried in parallel, on the assumption
 * that most will make the failure disappear and be rejected.
 */
import { type TestOptions, toTestArguments } from "@gossip-glomers/engine";
import type { CompletedRun } from "../run/run-test.ts";
import type { Edit } from "./edits.ts";
import { compareSizes, measure } from "./size.ts";
import type { Trials } from "./trials.ts";

/** Keep only the last few improvements, because each holds a whole trace. */
const MAX_KEPT_IMPROVEMENTS = 3;

/** A batch runs the same candidate at most this many times. */
const MAX_COPIES = 6;

interface Candidate {
  readonly edit: Edit;
  readonly options: TestOptions;
  readonly seed: number;
}

interface Success {
  readonly edit: Edit;
  readonly run: CompletedRun;
}

/** An edit to try. The trial uses the best run's seed plus `seedOffset`. */
interface Attempt {
  readonly edit: Edit;
  readonly seedOffset: number;
}

/**
 * A greedy search that keeps the simplest failing run so far. A `seeds` parameter is the number of seeds to
 * try for each edit, starting with the run's own seed.
 */
export class Search {
  best: CompletedRun;
  readonly improvements: CompletedRun[] = [];
  readonly #trials: Trials;
  /** The commands of the candidates that we have already tried. */
  readonly #tried = new Set<string>();

  constructor(failing: CompletedRun, trials: Trials) {
    this.best = failing;
    this.#trials = trials;
  }

  accept(run: CompletedRun): void {
    this.best = run;
    this.improvements.push(run);
    if (this.improvements.length > MAX_KEPT_IMPROVEMENTS) this.improvements.shift();
  }

  /**
   * Lists and applies edits repeatedly, until no edit is accepted. One pass is not enough, because one
   * removal can enable another.
   */
  async repeatUntilMinimal(listEdits: (run: CompletedRun) => readonly Edit[], seeds = 1): Promise<void> {
    let before: CompletedRun;
    do {
      before = this.best;
      await this.applyEach(listEdits(before), seeds);
    } while (this.best !== before);
  }

  /** Tries each edit, and keeps it if the run still fails. */
  async applyEach(edits: readonly Edit[], seeds = 1): Promise<void> {
    const queue = listAttempts(edits, seeds);
    while (queue.length > 0) {
      const successes = await this.#tryBatch(queue);
      const [smallest, ...others] = successes.toSorted((a, b) =>
        compareSizes(measure(a.run), measure(b.run)),
      );
      if (smallest === undefined) continue;
      this.accept(smallest.run);
      // Retry the other successful edits next, combined and then singly, because they probably work on the
      // new run too.
      const promising = others.map(({ edit }) => edit);
      if (promising.length > 0) queue.unshift(...listAttempts([combine(promising), ...promising], 1));
    }
  }

  /** Keeps the first edit after which the run still fails, and returns whether there was one. */
  async applyFirst(edits: readonly Edit[], seeds = 1): Promise<boolean> {
    const queue = listAttempts(edits, seeds);
    while (queue.length > 0) {
      const [first] = await this.#tryBatch(queue);
      if (first === undefined) continue;
      this.accept(first.run);
      return true;
    }
    return false;
  }

  /** Tries a batch of queued edits concurrently. Returns the edits that preserve the failure. */
  async #tryBatch(queue: Attempt[]): Promise<readonly Success[]> {
    const current = identify(this.best.options);
    const batchSize = this.#trials.getBatchSize(this.best.options.nodes.length);
    const batch: Candidate[] = [];
    while (batch.length < batchSize) {
      const attempt = queue.shift();
      if (attempt === undefined) break;
      const { edit, seedOffset } = attempt;
      const options = edit(this.best.options);
      if (options === this.best.options) continue;
      const command = identify(options);
      const seed = (this.best.seed + seedOffset) % 2 ** 32;
      const key = `${command} --seed ${seed}`;
      if (command === current || this.#tried.has(key)) continue;
      if (this.#trials.mustStop()) {
        queue.length = 0;
        break;
      }
      this.#tried.add(key);
      batch.push({ edit, options, seed });
    }
    // Fill spare batch slots with copies, because real-time failures may be intermittent.
    const copies = Math.min(MAX_COPIES, Math.floor(batchSize / batch.length));
    const successes: (Success | null)[] = await Promise.all(
      batch.map(async ({ edit, options, seed }) => {
        const [run] = await this.#trials.repeat({ options, seed }, copies);
        return run === undefined ? null : { edit, run };
      }),
    );
    return successes.filter((success) => success !== null);
  }
}

function listAttempts(edits: readonly Edit[], seeds: number): Attempt[] {
  const attempts: Attempt[] = [];
  for (let seedOffset = 0; seedOffset < seeds; seedOffset += 1) {
    for (const edit of edits) attempts.push({ edit, seedOffset });
  }
  return attempts;
}

function combine(edits: readonly Edit[]): Edit {
  return (options) => edits.reduce((edited, edit) => edit(edited), options);
}

/** Returns a key for the run. The command alone is not enough, because it omits the pinned network. */
function identify(options: TestOptions): string {
  return `${formatCommand(options)} ${options.pinnedNetwork?.kind ?? ""}`;
}

export function formatCommand(options: TestOptions): string {
  return toTestArguments(options).join(" ");
}
