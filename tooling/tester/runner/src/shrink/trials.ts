/**
 * Runs the shrinker's candidates within a budget, and tests whether they still show the original
 * failure.
 */

import { setImmediate } from "node:timers/promises";
import type { RunOutcome } from "@gossip-glomers/engine";
import type { TraceEvent } from "@gossip-glomers/trace";
import { type CompletedRun, type RunControls, runForVerdict } from "../run/run-test.ts";
import { Semaphore } from "../run/semaphore.ts";
import { type Test, type TestCase, vary } from "../run/test.ts";
import type { Budget } from "./budget.ts";

/** Runs in real time mostly wait, so even two cores can serve this many at once. */
const MAX_REAL_TIME_BATCH_SIZE = 24;

/**
 * Caps the concurrent node processes in real time, because the system limits memory and processes per user.
 * The cap is high enough to run all final repetitions together: 5 nodes × 3 results × 10 repeats.
 */
const MAX_NODE_PROCESSES = 150;

// Save the real clock at load time. Our event counter runs inside node handlers, and the global clock throws
// there.
const readClock = performance.now.bind(performance);

/** Starting a node takes about as long as this many events. */
export const EVENTS_PER_NODE = 100;

/**
 * Large messages take longer to print, parse and search. We charge the budget one event for each chunk of
 * this many JSON values.
 */
const VALUES_PER_EVENT = 50;

/**
 * A timer checks the budget at this interval, because a trial may stop emitting events, for example if a node
 * hangs.
 */
const BUDGET_CHECK_INTERVAL_MS = 100;

/** Whether the outcome of a candidate shows the failure that is being shrunk. */
type FailureTest = (candidate: RunOutcome) => boolean;

/**
 * A *trial* is one run of a candidate. In virtual time, the budget usually counts events; in real time, it
 * counts milliseconds.
 */
export class Trials {
  readonly #original: Test;
  readonly #controls: RunControls;
  readonly #showsFailure: FailureTest;
  readonly #start = readClock();
  readonly #budget: Budget;
  readonly #freeProcesses = new Semaphore(MAX_NODE_PROCESSES);
  #eventCount = 0;
  /** The fraction of the budget at which the current step must stop. */
  #deadlineFraction = 1;
  /** The number of runs so far. */
  count = 0;
  /** Whether the budget ran out while the search still had candidates to try. */
  hasRunOutOfBudget = false;

  /** @param budget - once it is used up, `tryCandidate` rejects every candidate without running it */
  constructor(showsFailure: FailureTest, original: Test, budget: Budget, controls: RunControls = {}) {
    this.#original = vary(original, {});
    this.#controls = controls;
    this.#showsFailure = showsFailure;
    this.#budget = budget;
  }

  /** Whether the same candidate always gives the same run. */
  get isDeterministic(): boolean {
    return this.#original.subject.kind !== "bin";
  }

  /** Returns the number of candidates to try at once, if none has more than `nodeCount` nodes. */
  getBatchSize(nodeCount: number): number {
    if (this.isDeterministic) return 1;
    return Math.min(MAX_REAL_TIME_BATCH_SIZE, Math.floor(MAX_NODE_PROCESSES / countPermits(nodeCount)));
  }

  get isInterrupted(): boolean {
    return this.#controls.signal?.aborted === true;
  }

  /** Negative once the time limit has passed. */
  get remainingMs(): number {
    return this.#budget.ms - (readClock() - this.#start);
  }

  get isPastTimeLimit(): boolean {
    return this.remainingMs < 0;
  }

  /** Whether the search must stop. Ask only if there is more to try, because this sets `hasRunOutOfBudget`. */
  mustStop(): boolean {
    return this.#mustStopAt(this.#deadlineFraction);
  }

  #mustStopAt(fraction: number): boolean {
    const isOverdue = this.budgetUsed > fraction || this.isPastTimeLimit;
    if (isOverdue) this.hasRunOutOfBudget = true;
    return this.isInterrupted || isOverdue;
  }

  /**
   * Runs a step of the search, and stops the step once it has used `share` of the remaining budget. This
   * always leaves some budget for the next step. Calls may be nested.
   */
  async runWithShare<T>(share: number, step: () => Promise<T>): Promise<T> {
    const outer = this.#deadlineFraction;
    this.#deadlineFraction = outer - (1 - share) * Math.max(0, outer - this.budgetUsed);
    try {
      return await step();
    } finally {
      this.#deadlineFraction = outer;
    }
  }

  /**
   * Like `runWithShare`, but leaves `hasRunOutOfBudget` unchanged. Use this if a later step tries the same
   * edits again. In that case, stopping this step early loses nothing.
   */
  async runShortcut(share: number, step: () => Promise<unknown>): Promise<void> {
    const { hasRunOutOfBudget } = this;
    await this.runWithShare(share, step);
    this.hasRunOutOfBudget = hasRunOutOfBudget;
  }

  /** The fraction of the budget that is used up. */
  get budgetUsed(): number {
    const { ms, events } = this.#budget;
    return events === undefined ? (readClock() - this.#start) / ms : this.#eventCount / events;
  }

  /**
   * Returns the candidate's run if it fails with the same cause. Returns null otherwise, or if time is up.
   */
  async tryCandidate(candidate: TestCase): Promise<CompletedRun | null> {
    return this.mustStop() ? null : this.#run(candidate);
  }

  /**
   * Runs the candidate several times concurrently, and returns the failing runs. In real time, this ignores
   * the budget, so that the final results can still be confirmed.
   */
  async repeat(candidate: TestCase, times: number): Promise<readonly CompletedRun[]> {
    const runs = await Promise.all(Array.from({ length: times }, () => this.#run(candidate)));
    return runs.filter((run) => run !== null);
  }

  async #run(candidate: TestCase): Promise<CompletedRun | null> {
    if (this.isInterrupted) return null;
    this.count += 1;
    const test = vary(this.#original, candidate);
    const result = await (this.isDeterministic ? this.#runWithinBudget(test) : this.#runAsProcesses(test));
    return result !== null && this.#showsFailure(result.outcome) ? result : null;
  }

  async #runAsProcesses(test: Test): Promise<CompletedRun | null> {
    const release = await this.#freeProcesses.acquire(countPermits(test.options.nodes.length));
    try {
      return this.isInterrupted ? null : await runForVerdict(test, this.#controls);
    } finally {
      release();
    }
  }

  /**
   * Runs a candidate, and aborts it if it exceeds the budget. One candidate can use up the budget if its
   * nodes flood each other.
   */
  async #runWithinBudget(test: Test): Promise<CompletedRun | null> {
    this.#eventCount += EVENTS_PER_NODE * test.options.nodes.length;
    // Let a run exceed the current step's share, because aborting would waste its work. The run may use up to
    // half of the budget reserved for later steps.
    const abortFraction = (this.#deadlineFraction + 1) / 2;
    // Check now, or the event count would depend on whether the timer fires before the first event.
    if (this.#mustStopAt(abortFraction)) return null;
    const overrun = new AbortController();
    const signal = AbortSignal.any(
      [overrun.signal, this.#controls.signal].filter((each) => each !== undefined),
    );
    const abortIfOverdue = (): void => {
      if (this.#mustStopAt(abortFraction)) overrun.abort();
    };
    const write = (event: TraceEvent): void => {
      // Do not count events after the abort, because their number depends on the machine.
      if (signal.aborted) return;
      this.#eventCount += event.kind === "send" ? Math.ceil(countValues(event.body) / VALUES_PER_EVENT) : 1;
      abortIfOverdue();
    };
    const beforeJudging = async () => {
      // One turn of the event loop delivers any signal that has arrived.
      await setImmediate();
      signal.throwIfAborted();
      return { aborted: () => this.#mustStopAt(abortFraction) };
    };
    const timer = setInterval(abortIfOverdue, BUDGET_CHECK_INTERVAL_MS);
    try {
      const run = await runForVerdict(test, { ...this.#controls, signal, trace: { write }, beforeJudging });
      // If a node hangs, treat the whole budget as spent. Such a trial emits few events, but takes longer
      // than all other trials combined.
      if (run.outcome.kind === "crashed" && run.outcome.hasExceededLimit)
        this.#eventCount += this.#budget.events ?? 0;
      return signal.aborted ? null : run;
    } catch (error) {
      if (signal.aborted) return null;
      throw error;
    } finally {
      clearInterval(timer);
    }
  }
}

/** A cluster that exceeds the limit takes every permit, and so runs alone. */
function countPermits(nodeCount: number): number {
  return Math.min(nodeCount, MAX_NODE_PROCESSES);
}

function countValues(json: unknown): number {
  if (typeof json !== "object" || json === null) return 1;
  return Object.values(json).reduce((sum: number, value) => sum + countValues(value), 1);
}
