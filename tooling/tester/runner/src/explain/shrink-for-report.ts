/**
 * If a failure has no proven cause, spends a few seconds shrinking it, so that the report can show a whole
 * run. If the failure also occurs without faults, we show a fault-free run, so that the reader does not blame
 * the faults.
 *
 * The budget counts work rather than time, so a seed gives the same report on all but very slow machines.
 */

import { expandToWholeRun, involvesFault, isUnexplained, type StoryView } from "@gossip-glomers/diagnostics";
import type { RunOutcome } from "@gossip-glomers/engine";
import { listFaultNames, withoutFaults } from "../run/fault-options.ts";
import { type CompletedRun, runForVerdict } from "../run/run-test.ts";
import { vary } from "../run/test.ts";
import { getScript } from "../shrink/changes.ts";
import { getRun } from "../shrink/extract-script.ts";
import { findLeadingError, showsSameFailure } from "../shrink/same-failure.ts";
import { shrink } from "../shrink/shrink.ts";
import { countRemovable, measure } from "../shrink/size.ts";
import { Trials } from "../shrink/trials.ts";

/** Simulating this many events takes a few seconds. The time limit is a backstop for much slower machines. */
const BUDGET = { events: 100_000, ms: 30_000 };

export interface ShrinkProgress {
  /** Called only if shrinking is needed. */
  readonly onStart: (found: CompletedRun) => void;
  /** Called after each trial. The search may finish before it has used the whole budget. */
  readonly onBudgetUsed?: (fraction: number) => void;
}

/** Returns null if shrinking is unnecessary or finds no smaller run. */
export async function shrinkForReport(
  found: CompletedRun,
  progress: ShrinkProgress,
  signal: AbortSignal,
): Promise<CompletedRun | null> {
  if (found.subject.kind === "bin" || signal.aborted || !needsSmallRun(found)) return null;
  progress.onStart(found);
  const faultless = await repeatWithoutFaults(found, signal);
  if (faultless === null && !lacksCause(found)) return null;
  return (await findSmallRun(faultless ?? found, progress, signal)) ?? faultless;
}

/**
 * Reruns the test without faults. An earlier experiment already did this to set `failsWithoutFaults`, but it
 * copied the original run's latencies. No command can reproduce that experiment, so we need a new run.
 */
async function repeatWithoutFaults(found: CompletedRun, signal: AbortSignal): Promise<CompletedRun | null> {
  if (found.failsWithoutFaults !== true) return null;
  const options = withoutFaults(found.options, listFaultNames(found.options));
  const run = await runForVerdict(vary(found, { options }), { signal, mutesOutput: true });
  const kind = findLeadingError(run.outcome)?.kind;
  return kind !== undefined && kind === findLeadingError(found.outcome)?.kind ? run : null;
}

async function findSmallRun(
  found: CompletedRun,
  { onBudgetUsed }: ShrinkProgress,
  signal: AbortSignal,
): Promise<CompletedRun | null> {
  function judgeTrial(outcome: RunOutcome): boolean {
    onBudgetUsed?.(trials.budgetUsed);
    return showsSameFailure(found.outcome, outcome);
  }
  const trials = new Trials(judgeTrial, found, BUDGET, { signal, mutesOutput: true });
  // Let the shrinker try other seeds only if the run is too large even for the HTML report. Other seeds
  // rarely help much.
  const { run } = await shrink(found, trials, (candidate) => fitsInView(candidate, "full-report"));
  const isSmaller = countRemovable(measure(run)) < countRemovable(measure(found));
  // A smaller run helps even if it does not fit the short report, because fewer faults and events lead up to
  // the failure.
  const isClearer = isSmaller || (fitsInView(run, "screen") && !fitsInView(found, "screen"));
  return isClearer && !signal.aborted ? run : null;
}

function needsSmallRun(found: CompletedRun): boolean {
  const first = findLeadingError(found.outcome);
  // A fault-free run keeps readers from blaming the faults. We can skip it if the error already points to a
  // line of code.
  const showsFault =
    first !== null && first.story.failedAt === undefined && involvesFault(getRun(found.outcome), first.story);
  return (showsFault && found.failsWithoutFaults === true) || lacksCause(found);
}

function lacksCause(found: CompletedRun): boolean {
  const { outcome } = found;
  if (outcome.kind === "crashed" || outcome.judged.valid !== false) return false;
  const [first] = outcome.judged.findings;
  if (first === undefined || !isUnexplained(first)) return false;
  // If the user scripted the operations, shrink the run only if it does not fit on the screen.
  return getScript(found.options).operations.length === 0 || !fitsInView(found, "screen");
}

function fitsInView({ outcome }: CompletedRun, view: StoryView): boolean {
  if (outcome.kind === "crashed") return false;
  const [first] = outcome.judged.findings;
  return first !== undefined && expandToWholeRun(outcome.judged.run, first, view) !== null;
}
