/**
 * Runs the grading in the background, in a worker of its own, once the short run has passed.
 *
 * Only a change to a step's code cancels its grading, so a user who moves on still gets the check mark. Steps are
 * graded one at a time, because an official test needs a lot of memory.
 */

import type { FinishedRun, LimitResult, RunResponse } from "@gossip-glomers/report/play";
import { useEffect, useRef, useState } from "preact/hooks";
import { countGradingRuns, describeFailure, type GradingRun, gradeStep } from "../lessons/grading.ts";
import { getStep } from "../lessons/steps.ts";
import type { Runner } from "../runner/runner.ts";
import type { LimitExplanation } from "../worker/messages.ts";
import { getDurationSeconds } from "../workspace/options.ts";
import { savedWork } from "../workspace/saved-work.ts";
import type { Workspace } from "../workspace/workspace.ts";
import { createDisplayedRun, type DisplayedRun } from "./displayed-run.ts";

interface Submission {
  readonly step: string;
  readonly code: string;
  /** Someone else's code is graded too, but does not solve the step. */
  readonly isLinkCode: boolean;
}

interface Job extends Submission {
  readonly controller: AbortController;
}

/** The progress or result of grading one version of the code. */
export interface Grading extends Submission {
  readonly passedRuns: number;
  readonly totalRuns: number;
  /** The fraction of the current run that has been simulated. */
  readonly runProgress: number;
  readonly failure: GradingFailure | null;
  /** The first lesson goal that a run missed, or a warning that the node only narrowly passed. */
  readonly warning: LimitExplanation | null;
  /** The limits as the last valid run measured them. */
  readonly limits: readonly LimitResult[];
}

export interface GradingFailure {
  readonly run: GradingRun;
  readonly headline: string;
  /** The reason for a violated limit. Empty if it is unknown. */
  readonly cause: string;
  /** Null if the run was valid but violated a limit. The worker returns no trace of such a run. */
  readonly displayed: DisplayedRun | null;
}

export function hasPassed({ passedRuns, totalRuns }: Grading): boolean {
  return passedRuns === totalRuns;
}

/** Returns the grading of the workspace's code, or null if that code has not been graded. */
export function useGrading(
  createRunner: () => Runner,
  submission: Submission,
  displayed: DisplayedRun | null,
): Grading | null {
  const { step, code, isLinkCode } = submission;
  const [gradingsByStep, setGradingsByStep] = useState<Readonly<Record<string, Grading>>>({});
  const { current: jobsByStep } = useRef(new Map<string, Job>());
  const runner = useRef<Runner | null>(null);
  const queue = useRef(Promise.resolve());

  const isSavedAsPassed = savedWork.hasPassed(getStep(step), code);
  const hasShortRunPassed =
    displayed?.workspace.step === step &&
    displayed.workspace.code === code &&
    describeFailure(displayed.response) === null;

  useEffect(() => {
    const previous = jobsByStep.get(step);
    if (previous !== undefined && isSameSubmission(previous, submission)) return;
    previous?.controller.abort();
    jobsByStep.delete(step);
    if (!hasShortRunPassed || isSavedAsPassed) return;

    const controller = new AbortController();
    jobsByStep.set(step, { ...submission, controller });
    const report = (grading: Grading): void => {
      if (!controller.signal.aborted) setGradingsByStep((current) => ({ ...current, [step]: grading }));
    };
    const start = (): Promise<void> => {
      runner.current ??= createRunner();
      return grade(runner.current, submission, controller.signal, report);
    };
    report(createGrading(submission));
    queue.current = queue.current.then(start).catch(reportError);
  }, [hasShortRunPassed, step, code, isLinkCode]);

  const latest = gradingsByStep[step];
  const grading = latest !== undefined && isSameSubmission(latest, submission) ? latest : null;
  if (grading !== null && (grading.failure !== null || hasPassed(grading))) return grading;
  if (isSavedAsPassed) return { ...createGrading(submission), passedRuns: 1, totalRuns: 1 };
  // The progress begins with "The short run passed", so hide it above a run that fails.
  return hasShortRunPassed ? grading : null;
}

function isSameSubmission(a: Submission, b: Submission): boolean {
  return a.step === b.step && a.code === b.code && a.isLinkCode === b.isLinkCode;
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
  const { code } = submission;
  const step = getStep(submission.step);
  let grading = createGrading(submission);
  const { totalRuns } = grading;
  let lastRunMs = 0;
  const toWorkspace = ({ options, seed }: GradingRun): Workspace => ({ step: step.id, code, options, seed });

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
  // The runner is about to grade another step, which this signal must not cancel.
  signal.removeEventListener("abort", cancel);
  if (result === null) return;

  const { failure, warning } = result;
  if (failure === null) {
    if (!submission.isLinkCode) savedWork.savePassedCode(step, code);
    onProgress({ ...grading, passedRuns: totalRuns, warning });
    return;
  }
  const { run, response, headline, because: cause } = failure;
  const limits = isValid(response) ? response.limits : grading.limits;
  const displayed = isValid(response) ? null : createDisplayedRun(toWorkspace(run), response, lastRunMs);
  onProgress({ ...grading, limits, warning, failure: { run, headline, cause, displayed } });
}

function isValid(
  response: RunResponse,
): response is FinishedRun & { readonly data: { readonly valid: true } } {
  return response.kind === "finished" && response.data.valid === true;
}
