/** Runs the grading in the background, in a worker of its own, once the short run has passed. */

import type { FinishedRun, LimitResult, RunResponse } from "@gossip-glomers/report/play";
import { useEffect, useRef, useState } from "preact/hooks";
import { countGradingRuns, describeFailure, type GradingRun, gradeStep } from "../lessons/grading.ts";
import { getStep, type Step } from "../lessons/steps.ts";
import type { Runner } from "../runner/runner.ts";
import type { LimitExplanation } from "../worker/messages.ts";
import { getDurationSeconds } from "../workspace/options.ts";
import { loadCode, saveCode } from "../workspace/storage.ts";
import type { Workspace } from "../workspace/workspace.ts";
import { createDisplayedRun, type DisplayedRun } from "./displayed-run.ts";

/** The progress or result of grading one version of the code. */
export interface Grading {
  readonly step: string;
  readonly code: string;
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
  workspace: Workspace,
  displayed: DisplayedRun | null,
): Grading | null {
  const { step, code } = workspace;
  const [latest, setLatest] = useState<Grading | null>(null);
  const runner = useRef<Runner | null>(null);
  const controller = useRef<AbortController | null>(null);
  const openStep = useRef(step);
  openStep.current = step;

  const grading = latest?.step === step && latest.code === code ? latest : null;
  const isComplete = grading !== null && (grading.failure !== null || hasPassed(grading));
  const isSavedAsSolved = loadCode("solved", step) === code;
  const hasShortRunPassed =
    displayed?.workspace.step === step &&
    displayed.workspace.code === code &&
    describeFailure(displayed.response) === null;

  const cancel = (): void => {
    controller.current?.abort();
    runner.current?.cancel();
  };
  useEffect(() => {
    if (!hasShortRunPassed || isComplete || isSavedAsSolved) return;
    cancel();
    runner.current ??= createRunner();
    controller.current = new AbortController();
    void grade(runner.current, getStep(step), code, controller.current.signal, setLatest);
    return () => {
      // Cancel only if this step is still open. A user who has moved on should still get the step's check
      // mark.
      if (openStep.current === step) cancel();
    };
  }, [hasShortRunPassed, step, code]);

  // An unfinished grading is cancelled when the short run stops passing. Do not return a cancelled grading.
  if (isComplete || (grading !== null && hasShortRunPassed)) return grading;
  return isSavedAsSolved
    ? { step, code, passedRuns: 1, totalRuns: 1, runProgress: 0, failure: null, warning: null, limits: [] }
    : null;
}

async function grade(
  runner: Runner,
  step: Step,
  code: string,
  signal: AbortSignal,
  onProgress: (grading: Grading) => void,
): Promise<void> {
  const totalRuns = countGradingRuns(step);
  let grading: Grading = {
    step: step.id,
    code,
    passedRuns: 0,
    totalRuns,
    runProgress: 0,
    failure: null,
    warning: null,
    limits: [],
  };
  let lastRunMs = 0;
  const toWorkspace = ({ options, seed }: GradingRun): Workspace => ({ step: step.id, code, options, seed });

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
  if (result === null) return;

  const { failure, warning } = result;
  if (failure === null) {
    saveCode("solved", step.id, code);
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
