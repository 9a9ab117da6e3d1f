/** Runs one challenge in this process: plan, execute, decide, explain. */
import { decide } from "@gossip-glomers/engine";
import { displayPath } from "../../files.ts";
import { detectFalseStart } from "../../program/find/wrong-guess.ts";
import type { Program } from "../../program/program.ts";
import type { TestSubject } from "../../program/resolved-subject.ts";
import { type ChallengeResult, EMPTY_REPORT, type Report } from "../challenge-result.ts";
import { listEvidence } from "./execute-plan.ts";
import { executeRow } from "./execute-row.ts";
import { explainVerdict, getShownRun } from "./explain-verdict.ts";
import type { ProgressListener } from "./row-progress.ts";
import type { ChallengeTask, RowContext } from "./task.ts";
import { keepReplacedRuns } from "./unrepeated-failures.ts";
import { addWarning } from "./warnings.ts";

export type Explain = (onProgress: ProgressListener) => Promise<Report>;

export interface LocalOptions {
  /** Takes the explanation of a failure, to be made later. The result's report is then empty. */
  readonly postpone?: ((explain: Explain) => void) | undefined;
}

/** @throws {OptionError} if the program or module cannot be started */
export async function runChallenge(
  task: ChallengeTask,
  program: Program<TestSubject>,
  context: RowContext,
  onProgress: ProgressListener,
  { postpone }: LocalOptions = {},
): Promise<ChallengeResult> {
  const { row } = task;
  const { signal } = context.interruption;
  const { runs, hasRowMoved } = await executeRow(task, program, context, onProgress);
  if (signal.aborted) {
    for (const run of runs) run.close();
    const folder = runs.at(-1)?.save();
    return {
      kind: "interrupted",
      store: folder === undefined ? null : displayPath(folder, context.directory),
    };
  }

  const verdict = decide(row, listEvidence(runs));
  // A program that has passed in virtual time is a node, even if its process does not start.
  const mayBeWrongGuess = task.isGuess && verdict.run !== "process";
  const falseStart = mayBeWrongGuess ? detectFalseStart(getShownRun(verdict, runs).run.outcome) : null;
  onProgress({ decision: { verdict, falseStart }, text: "writing the report…" });

  const warnings = keepReplacedRuns(row, runs, getShownRun(verdict, runs), context.directory);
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
    ...(hasRowMoved && { hasRowMoved }),
  };
}
