/**
 * Shrinks a failure without a proven cause for a few seconds, so that its report can show a whole run. A failure that
 * needs no fault is told from a run without any, because a reader would blame the faults that the story shows.
 *
 * The budget is an amount of work, so a seed gives the same report on all but a very slow machine.
 */

import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expandToWholeRun, involvesFault, isUnexplained, type StoryView } from "@gossip-glomers/diagnostics";
import type { RunOutcome } from "@gossip-glomers/engine";
import type { ShrunkRun } from "@gossip-glomers/report/terminal";
import { withExperiments } from "../run/experiments.ts";
import { listFaultNames, withoutFaults } from "../run/fault-options.ts";
import { storeRun } from "../run/run-and-store.ts";
import { type CompletedRun, runForVerdict, withSourceLines } from "../run/run-test.ts";
import { saveCode } from "../run/save-code.ts";
import { vary } from "../run/test.ts";
import { readCodeFile } from "../store/code-file.ts";
import { SHRUNK_FOLDER } from "../store/write-page.ts";
import { getScript } from "./changes.ts";
import { getRun } from "./extract-script.ts";
import { findLeadingError, showsSameFailure } from "./same-failure.ts";
import { shrink } from "./shrink.ts";
import { hasShrunk, measureRun } from "./size.ts";
import { Trials } from "./trials.ts";

/** The work takes a few seconds. The time ends it only on a machine that is many times slower. */
const BUDGET = { events: 100_000, ms: 30_000 };

interface Surroundings {
  readonly signal: AbortSignal;
  readonly version: string;
  /** Is called if there is anything to wait for. */
  readonly onStart: () => void;
  /** Is called after a trial. The search may end before its budget does. */
  readonly onBudgetUsed?: (fraction: number) => void;
}

/**
 * Stores the small run within the folder of the original, so that `store/latest` stays as it is. Returns null if the
 * failure needs no small run, or if none was found.
 */
export async function shrinkForReport(
  found: CompletedRun,
  folder: string,
  surroundings: Surroundings,
): Promise<ShrunkRun | null> {
  const { signal, version, onStart } = surroundings;
  if (found.subject.kind === "bin" || signal.aborted || !needsSmallRun(found)) return null;
  onStart();
  const small = await shrinkAndExplain(found, surroundings);
  if (small?.outcome.kind !== "judged" || signal.aborted) return null;

  const shrunkFolder = join(folder, SHRUNK_FOLDER);
  const root = `${shrunkFolder}.new`;
  renameSync(storeRun(small, { root, version }), shrunkFolder);
  rmSync(root, { recursive: true });
  await saveCode(small, shrunkFolder, signal);
  return { judged: small.outcome.judged, code: readCodeFile(shrunkFolder) };
}

async function shrinkAndExplain(
  found: CompletedRun,
  surroundings: Surroundings,
): Promise<CompletedRun | null> {
  const { signal } = surroundings;
  const faultless = await repeatWithoutFaults(found, signal);
  const mayShrink = faultless !== null || lacksCause(found);
  const small = (mayShrink ? await findSmallRun(faultless ?? found, surroundings) : null) ?? faultless;
  return small && withExperiments(await withSourceLines(small, { signal }), signal);
}

/** The experiment has borrowed the latencies of the original. This run has its own, so that a command can repeat it. */
async function repeatWithoutFaults(found: CompletedRun, signal: AbortSignal): Promise<CompletedRun | null> {
  if (found.failsWithoutFaults !== true) return null;
  const options = withoutFaults(found.options, listFaultNames(found.options));
  const run = await runForVerdict(vary(found, { options }), { signal, mutesOutput: true });
  const kind = findLeadingError(run.outcome)?.kind;
  return kind !== undefined && kind === findLeadingError(found.outcome)?.kind ? run : null;
}

async function findSmallRun(
  found: CompletedRun,
  { signal, onBudgetUsed }: Surroundings,
): Promise<CompletedRun | null> {
  function judgeTrial(outcome: RunOutcome): boolean {
    onBudgetUsed?.(trials.budgetUsed);
    return showsSameFailure(found.outcome, outcome);
  }
  const trials = new Trials(judgeTrial, found, BUDGET, { signal, mutesOutput: true });
  // Other seeds seldom make a run much shorter, so they are tried only if even the page could not show it.
  const { run } = await shrink(found, trials, (candidate) => fits(candidate, "full-report"));
  const isSmaller = hasShrunk(
    measureRun(getRun(found.outcome), found.options),
    measureRun(getRun(run.outcome), run.options),
  );
  // Even a run that does not fit has fewer faults to read, and a shorter causal past.
  const isClearer = isSmaller || (fits(run, "screen") && !fits(found, "screen"));
  return isClearer && !signal.aborted ? run : null;
}

function needsSmallRun(found: CompletedRun): boolean {
  const first = findLeadingError(found.outcome);
  // Nobody takes a fault for the cause of an error at a line of code.
  const showsFault =
    first !== null && first.story.failedAt === undefined && involvesFault(getRun(found.outcome), first.story);
  return (showsFault && found.failsWithoutFaults === true) || lacksCause(found);
}

function lacksCause(found: CompletedRun): boolean {
  const { outcome } = found;
  if (outcome.kind === "crashed" || outcome.judged.valid !== false) return false;
  const [first] = outcome.judged.findings;
  if (first === undefined || !isUnexplained(first)) return false;
  // A scenario that the user has written is shown as it is, if it fits.
  return getScript(found.options).operations.length === 0 || !fits(found, "screen");
}

function fits({ outcome }: CompletedRun, view: StoryView): boolean {
  if (outcome.kind === "crashed") return false;
  const [first] = outcome.judged.findings;
  return first !== undefined && expandToWholeRun(outcome.judged.run, first, view) !== null;
}
