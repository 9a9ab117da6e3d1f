/** Runs one challenge in this process: plan, execute, decide, explain. */
import { decide, findRealTimeNeed, planRuns, type Subject } from "@gossip-glomers/engine";
import { displayPath } from "../../files.ts";
import { detectFalseStart } from "../../program/find/wrong-guess.ts";
import type { Program } from "../../program/program.ts";
import type { TestSubject } from "../../program/resolved-subject.ts";
import { type ChallengeResult, EMPTY_REPORT, type Report } from "../challenge-result.ts";
import { createExecutor } from "./create-executor.ts";
import { createRunner, executePlan, listEvidence, type Runner } from "./execute-plan.ts";
import { explainVerdict, getShownRun } from "./explain-verdict.ts";
import type { ProgressListener } from "./row-progress.ts";
import type { ChallengeTask, RowContext } from "./task.ts";
import { createTwoClockRunner, hasRowMoved, moveAllRuns } from "./two-clocks.ts";
import { addWarning, keepReplacedRuns } from "./warnings.ts";

export type Explain = (onProgress: ProgressListener) => Promise<Report>;

export interface LocalOptions {
  /** Takes the explanation of a failure, to be made later. The result's report is then empty. */
  readonly postpone?: ((explain: Explain) => void) | undefined;
}

/** @throws {OptionError} if the program or module cannot be started */
export async function runChallenge(
  task: ChallengeTask,
  program: Program,
  context: RowContext,
  onProgress: ProgressListener,
  { postpone }: LocalOptions = {},
): Promise<ChallengeResult> {
  const { row, isOfficialOnly } = task;
  const { signal } = context.interruption;
  const runner = await openRunner(task, program, context, onProgress);
  const runs = await executePlan(planRuns(row, { isOfficialOnly }), runner, signal);
  if (signal.aborted) {
    for (const run of runs) run.close();
    const folder = runs.at(-1)?.save();
    return {
      kind: "interrupted",
      store: folder === undefined ? null : displayPath(folder, context.directory),
    };
  }

  const verdict = decide(row, listEvidence(runs));
  const falseStart = task.isGuess ? detectFalseStart(getShownRun(verdict, runs).run.outcome) : null;
  onProgress({ decision: { verdict, falseStart }, text: "writing the report…" });

  const warnings = keepReplacedRuns(runs, getShownRun(verdict, runs), context.directory);
  const explain: Explain = async (listener) =>
    warnings.reduce(addWarning, await explainVerdict(verdict, runs, task, context, listener));
  const isPostponed = postpone !== undefined && verdict.outcome === "failed";
  if (isPostponed) postpone(explain);
  const movedRuns = runs.flatMap(({ planned, moved }) => (moved ? [{ run: planned.name, ...moved }] : []));
  return {
    kind: "decided",
    verdict,
    falseStart,
    report: isPostponed ? EMPTY_REPORT : await explain(onProgress),
    ...(movedRuns.length > 0 && { movedRuns }),
    ...(hasRowMoved(runs) && { hasRowMoved: true }),
  };
}

/** @throws {OptionError} if the program or module cannot be started */
async function openRunner(
  task: ChallengeTask,
  program: Program,
  context: RowContext,
  onProgress: ProgressListener,
): Promise<Runner> {
  const { row, isOfficialOnly } = task;
  const { directory, interruption } = context;
  const notify = (notice: string) => onProgress({ notice, text: "" });

  function createRunnerFor(subject: Subject, resolved: TestSubject): Runner {
    const plan = planRuns(row, { isOfficialOnly, isRealTime: resolved.kind === "bin" });
    return createRunner(row, plan, createExecutor({ ...task, subject }, resolved, context, onProgress));
  }

  async function openRealTime(): Promise<Runner> {
    const { subject, resolved } = await program.loadProcess();
    return createRunnerFor(subject, resolved);
  }

  const mayMove = task.subject.kind === "module" && !task.isVirtualOnly;
  try {
    const runner = createRunnerFor(task.subject, await program.load());
    if (!mayMove) return runner;
    return createTwoClockRunner({
      virtual: runner,
      openRealTime,
      directory,
      signal: interruption.signal,
      notify,
    });
  } catch (error) {
    const need = findRealTimeNeed(error);
    if (!mayMove || need === undefined) throw error;
    return moveAllRuns(await openRealTime(), need, notify);
  }
}
