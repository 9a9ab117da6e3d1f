/** Classifies the runs of a sweep, and decides which of them are reported. */

import { readReportedMetrics } from "@gossip-glomers/challenges";
import {
  getStatus,
  hasUnfiredFault,
  type RunOutcome,
  type RunResult,
  type Workload,
} from "@gossip-glomers/engine";
import { measureAvailability } from "../run/availability.ts";
import { findFailureCause, findSweepFailureCause, listNotableWarnings, nameFailure } from "../run/cause.ts";
import type { CompletedRun } from "../run/run-test.ts";
import type { PassedRun } from "../run/worker-jobs.ts";
import { measureLongestPause } from "./short-endings.ts";
import { type SweepWarning, Tally } from "./tally.ts";

/** The action that the sweep takes for a run. Every run that is printed is also stored. */
export type Disposition = "discard" | "store" | "print";

/** Summarises a valid run that has no failure cause. Returns null for any other run. */
export function summarizePassedRun(outcome: RunOutcome, workload: Workload): PassedRun | null {
  const hasPassed = getStatus(outcome) === "valid" && findFailureCause(outcome) === null;
  if (outcome.kind === "crashed" || !hasPassed) return null;
  const { results, duration, run } = outcome.judged;
  return {
    metrics: readReportedMetrics(results),
    duration,
    longestPause: measureLongestPause(run.history),
    warnings: listNotableWarnings(outcome),
    availability: measureAvailability(outcome, workload),
  };
}

/** Whether the run is not valid only because too few operations succeeded, which may leave nothing to check. */
export function isMerelyUnavailable(outcome: RunOutcome): boolean {
  if (outcome.kind === "crashed" || findSweepFailureCause(outcome) !== null) return false;
  const { valid, interrupted, listAnomalies } = outcome.judged;
  if (valid !== "unknown") return !valid;
  if (interrupted !== null || hasUnfiredFault(outcome)) return false;
  return listAnomalies().some(({ kind }) => kind === "nothing-checked" || kind === "never-ok");
}

export class SweepResults {
  readonly tally = new Tally();
  /** The first failing run of each cause. */
  readonly firstFailures = new Map<string, CompletedRun>();
  /** The warnings of valid runs, by kind. */
  readonly warnings = new Map<string, SweepWarning>();
  readonly #maxFailures: number;
  /**
   * The seeds of the unavailable runs whose verdict is invalid. The other unavailable runs have the verdict
   * unknown.
   */
  readonly #invalidUnavailableSeeds: number[] = [];
  /** The example that we report if all runs are unavailable: the first invalid one, or else the first. */
  #unavailableExample: CompletedRun | null = null;

  constructor(maxFailures: number) {
    this.#maxFailures = maxFailures;
  }

  /** @param again - the command that repeats the run */
  addPassed({ metrics, duration, warnings }: PassedRun, again: string): void {
    this.tally.add("valid", metrics, duration);
    this.#addWarnings(warnings, again);
  }

  /** Counts a run. Returns what to do with it. */
  add(run: CompletedRun): Disposition {
    const { outcome } = run;
    const cause = findSweepFailureCause(outcome);
    if (outcome.kind === "judged" && isMerelyUnavailable(outcome)) {
      this.#addUnavailable(run, outcome.judged);
      return "discard";
    }

    const isUnknown = getStatus(outcome) === "unknown";
    const status = cause === null && !isUnknown ? "valid" : getStatus(outcome);
    if (outcome.kind === "crashed") this.tally.add(status, new Map(), 0);
    else this.tally.add(status, readReportedMetrics(outcome.judged.results), outcome.judged.duration);

    // Print only the first inconclusive run, as an example.
    const isFirstUnknown = isUnknown && this.tally.count("unknown") === 1;
    if (cause === null) {
      if (!isUnknown) this.#addWarnings(listNotableWarnings(outcome), run.again);
      return isFirstUnknown ? "print" : "discard";
    }
    const name = nameFailure(cause, outcome);
    const isNewCause = !this.firstFailures.has(name);
    if (isNewCause) this.firstFailures.set(name, run);
    // Runs in progress can still fail after the sweep reaches `#maxFailures`. Print those failures only if
    // their cause is new.
    return isNewCause || this.tally.failures <= this.#maxFailures || isFirstUnknown ? "print" : "store";
  }

  /**
   * Call this after the last run. Faults or bad luck can make a correct node unavailable, so such runs neither
   * pass nor fail. But if no run was valid or failed differently, the node probably never works, and each
   * run counts with its own verdict.
   *
   * @param explain - may withdraw a run's verdict. Passed in, because the worker thread loads this file too.
   * @returns null if the runs stay unavailable. Otherwise, one of them and the seeds of the other invalid ones.
   */
  async settleUnavailableRuns(
    explain: (run: CompletedRun) => Promise<{ readonly run: CompletedRun }>,
  ): Promise<{ readonly first: CompletedRun; readonly otherSeeds: readonly number[] } | null> {
    const hasOtherVerdict = this.tally.count("valid") > 0 || this.tally.failures > 0;
    if (hasOtherVerdict || this.#unavailableExample === null) return null;
    const { run: first } = await explain(this.#unavailableExample);
    this.tally.countUnavailableAs(getStatus(first.outcome), this.#invalidUnavailableSeeds.length);
    this.tally.countUnavailableAs("unknown");
    return { first, otherSeeds: this.#invalidUnavailableSeeds.slice(1) };
  }

  #addUnavailable(run: CompletedRun, { valid, duration }: RunResult): void {
    const isFirstInvalid = valid === false && this.#invalidUnavailableSeeds.length === 0;
    if (this.#unavailableExample === null || isFirstInvalid) this.#unavailableExample = run;
    if (valid === false) this.#invalidUnavailableSeeds.push(run.seed);
    this.tally.add("unavailable", new Map(), duration);
  }

  #addWarnings(headlines: ReadonlyMap<string, string>, again: string): void {
    for (const [kind, headline] of headlines) {
      const warning = this.warnings.get(kind) ?? { headline, again, count: 0 };
      this.warnings.set(kind, { ...warning, count: warning.count + 1 });
    }
  }
}
