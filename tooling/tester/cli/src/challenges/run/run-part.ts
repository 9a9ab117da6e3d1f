/** Runs one part in this process: executes its runs, decides the verdict, and explains it. */
import { decide } from "@gossip-glomers/challenges";
import { OptionError } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { Program } from "@gossip-glomers/programs/program";
import type { TestSubject } from "@gossip-glomers/programs/resolved-subject";
import { listEvidence } from "@gossip-glomers/runner/parts/execute-plan";
import { makeRuns } from "@gossip-glomers/runner/parts/make-runs";
import type { PartContext, PartTask } from "@gossip-glomers/runner/parts/task";
import { CrashInIncompleteCopy } from "@gossip-glomers/runner/run/incomplete-copy";
import { detectFalseStart } from "../../program/wrong-guess.ts";
import { createErrorResult, EMPTY_REPORT, type PartResult, type Report } from "../part-result.ts";
import { explainVerdict, getShownRun } from "./explain-verdict.ts";
import type { ProgressListener } from "./part-progress.ts";
import { warnOfStartProblem } from "./start-warning.ts";
import { warnOfRetriedAttempts } from "./unrepeated-failures.ts";
import { addWarning } from "./warnings.ts";

/** Builds a part's report, which may involve reruns and shrinking. */
export type Explain = (onProgress: ProgressListener) => Promise<Report>;

/**
 * @param postpone - if given, a failed part returns an empty report, and `postpone` receives a function to
 * build the report later
 * @throws {OptionError} if the program or module cannot be started
 */
export async function runPart(
  task: PartTask,
  program: Program<TestSubject>,
  context: PartContext,
  onProgress: ProgressListener,
  postpone?: (explain: Explain) => void,
): Promise<PartResult> {
  const { part } = task;
  const { signal } = context.interruption;
  const { runs, hasPartMoved } = await makeRuns(task, program, context, onProgress);
  if (signal.aborted) {
    for (const run of runs) run.close();
    const folder = runs.at(-1)?.save();
    return {
      kind: "interrupted",
      store: folder === undefined ? null : displayPath(folder, context.directory),
    };
  }

  const verdict = decide(part, listEvidence(runs));
  // If an auto-detected program does not start, we may have picked the wrong program. Skip this check for the
  // process run, because by then the program has already passed in virtual time.
  const mayBeWrongGuess = task.isGuess && verdict.run !== "process";
  const falseStart = mayBeWrongGuess ? detectFalseStart(getShownRun(verdict, runs).run.outcome) : null;
  onProgress({ decision: { verdict, falseStart }, text: "writing the report…" });

  const warnings = [
    ...warnOfRetriedAttempts(part, runs, getShownRun(verdict, runs), context.directory),
    verdict.outcome === "passed" ? await warnOfStartProblem(task, program, runs, context) : null,
  ];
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
    ...(hasPartMoved && { hasPartMoved }),
  };
}

/**
 * Turns a problem with the program, such as a compile error, into the part's result. Rethrows any other
 * error.
 */
export function toErrorResult(error: unknown): PartResult {
  // A crash in an incomplete copy says nothing about the node, so it stops the command instead of failing the part.
  if (error instanceof CrashInIncompleteCopy) throw error;
  if (error instanceof OptionError) return createErrorResult(error.message);
  throw error;
}
