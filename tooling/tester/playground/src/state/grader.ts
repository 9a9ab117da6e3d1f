/**
 * Runs the grading in the background, in a worker of its own, once the short run shows no mistake.
 *
 * Only a change to a step's code cancels its grading, so a user who moves on still gets the check mark. Steps
 * are graded one at a time, because an official test needs a lot of memory.
 */

import type { Condition } from "@gossip-glomers/challenges";
import type { Headline } from "@gossip-glomers/report";
import type { FinishedRun, LimitResult, RunResponse } from "@gossip-glomers/report/play";
import { countGradingRuns, type GradingRun, gradeStep } from "../lessons/grading.ts";
import { getStarterCode } from "../lessons/sources.ts";
import { getStep } from "../lessons/steps.ts";
import type { Runner } from "../runner/runner.ts";
import { getDurationSeconds } from "../workspace/options.ts";
import type { SavedWork } from "../workspace/saved-work.ts";
import type { Submission, Workspace } from "../workspace/workspace.ts";
import { createDisplayedRun, type DisplayedRun } from "./displayed-run.ts";

interface Job {
  readonly controller: AbortController;
  grading: Grading;
}

/** The progress or result of grading one version of the code. */
export interface Grading extends Submission {
  readonly passedRuns: number;
  readonly totalRuns: number;
  /** The fraction of the current run that has been simulated. */
  readonly runProgress: number;
  readonly failure: GradingFailure | null;
  /** The first lesson goal that a run missed, or a warning that the node only narrowly passed. */
  readonly warning: Headline | null;
  /** The limits as the last valid run measured them. */
  readonly limits: readonly LimitResult[];
}

export interface GradingFailure {
  readonly run: GradingRun;
  readonly workspace: Workspace;
  readonly headline: string;
  /** The reason for a violated limit. Empty if it is unknown. */
  readonly cause: string;
  /** The condition that the node broke. Null if the run does not show which. */
  readonly condition: Condition | null;
  /** Null if the run was valid but violated a limit. The worker returns no trace of such a run. */
  readonly displayed: DisplayedRun | null;
}

export function hasPassed({ passedRuns, totalRuns }: Grading): boolean {
  return passedRuns === totalRuns;
}

/**
 * Whether a pass solves the step. Unchanged code from a link does not count, and neither does the starter
 * code.
 */
export function canSolve({ step, code, isLinkCode }: Submission): boolean {
  return !isLinkCode && code !== getStarterCode(getStep(step));
}

export class Grader {
  readonly #runner: Runner;
  readonly #saved: SavedWork;
  readonly #onChange: () => void;
  readonly #jobsByStep = new Map<string, Job>();
  #queue = Promise.resolve();

  constructor(runner: Runner, saved: SavedWork, onChange: () => void) {
    this.#runner = runner;
    this.#saved = saved;
    this.#onChange = onChange;
  }

  /** Returns null if this submission has not been graded. */
  findGrading(submission: Submission): Grading | null {
    const grading = this.#jobsByStep.get(submission.step)?.grading;
    if (grading !== undefined && isSameSubmission(grading, submission)) return grading;
    const isSavedAsPassed =
      !submission.isLinkCode && this.#saved.hasPassed(getStep(submission.step), submission.code);
    return isSavedAsPassed ? { ...createGrading(submission), passedRuns: 1, totalRuns: 1 } : null;
  }

  /**
   * Lets `follow` grade the submission again if it failed. A run may have timed out only because the machine
   * was busy.
   */
  forgetFailure(submission: Submission): void {
    if (this.findGrading(submission)?.failure != null) this.#jobsByStep.delete(submission.step);
  }

  /**
   * Cancels the grading of the step's previous code, and queues this submission unless it has been graded.
   *
   * @param mayPass - whether the short run leaves a chance of passing. If not, nothing is queued.
   */
  follow(submission: Submission, mayPass: boolean): void {
    const previous = this.#jobsByStep.get(submission.step);
    if (previous !== undefined && !isSameSubmission(previous.grading, submission)) {
      previous.controller.abort();
      this.#jobsByStep.delete(submission.step);
    }
    if (!mayPass || this.findGrading(submission) !== null) return;

    const job: Job = { controller: new AbortController(), grading: createGrading(submission) };
    this.#jobsByStep.set(submission.step, job);
    const report = (grading: Grading): void => {
      job.grading = grading;
      if (hasPassed(grading) && canSolve(grading)) {
        this.#saved.savePassedCode(getStep(grading.step), grading.code);
      }
      this.#onChange();
    };
    this.#queue = this.#queue
      .then(() => grade(this.#runner, submission, job.controller.signal, report))
      .catch((error) => reportError(error));
  }
}

function isSameSubmission(a: Submission, b: Submission): boolean {
  return a.step === b.step && a.code === b.code && a.baseline === b.baseline && a.isLinkCode === b.isLinkCode;
}

function createGrading(submission: Submission): Grading {
  const totalRuns = countGradingRuns(getStep(submission.step));
  return {
    ...submission,
    passedRuns: 0,
    totalRuns,
    runProgress: 0,
    failure: null,
    warning: null,
    limits: [],
  };
}

async function grade(
  runner: Runner,
  submission: Submission,
  signal: AbortSignal,
  onProgress: (grading: Grading) => void,
): Promise<void> {
  const { code, baseline } = submission;
  const step = getStep(submission.step);
  let grading = createGrading(submission);
  const { totalRuns } = grading;
  let lastRunMs = 0;
  const toWorkspace = ({ options, seed }: GradingRun): Workspace => ({
    step: step.id,
    code,
    options,
    seed,
    baseline,
  });

  const cancel = (): void => runner.cancel();
  signal.addEventListener("abort", cancel);
  const result = await gradeStep(step, async (run) => {
    onProgress(grading);
    const request = await runner.prepare(toWorkspace(run));
    if (request.kind === "stopped" || signal.aborted) return null;
    const startedAt = performance.now();
    const durationSeconds = getDurationSeconds(run.options);
    const response = await runner.run(
      { ...request, isGrading: true, planned: run.planned },
      (simulatedSeconds) => {
        // Cap the progress, because the final reads happen after the time limit.
        onProgress({ ...grading, runProgress: Math.min(simulatedSeconds / durationSeconds, 1) });
      },
    );
    if (response === null || signal.aborted) return null;
    lastRunMs = performance.now() - startedAt;
    // The limits do not apply to extra tests.
    if (isValid(response) && run.planned?.kind !== "extra") grading = { ...grading, limits: response.limits };
    // Stay below `totalRuns` until the verdict is known, because reaching it means "solved".
    grading = { ...grading, passedRuns: Math.min(grading.passedRuns + 1, totalRuns - 1) };
    return response;
  });
  // Remove the listener, so that this signal cannot cancel the next step that the runner grades.
  signal.removeEventListener("abort", cancel);
  if (result === null) return;

  const { failure, warning } = result;
  if (failure === null) {
    onProgress({ ...grading, passedRuns: totalRuns, warning });
    return;
  }
  const { run, response, headline, because: cause, condition } = failure;
  const limits = isValid(response) ? response.limits : grading.limits;
  const workspace = toWorkspace(run);
  const displayed = isValid(response) ? null : createDisplayedRun(workspace, response, lastRunMs);
  onProgress({
    ...grading,
    limits,
    warning,
    failure: { run, workspace, headline, cause, condition, displayed },
  });
}

function isValid(
  response: RunResponse,
): response is FinishedRun & { readonly data: { readonly valid: true } } {
  return response.kind === "finished" && response.data.valid === true;
}
