/** Runs workspaces as the worker does, but in the test's own process. */

import type { FinishedRun, RunResponse } from "@gossip-glomers/report/play";
import { vi } from "vitest";
import { prepareRun } from "../src/editor/prepare-run.ts";
import { getSolution, getStarterCode } from "../src/lessons/sources.ts";
import { getStep } from "../src/lessons/steps.ts";
import type { SimulateRequest } from "../src/worker/messages.ts";
import { simulate } from "../src/worker/simulate.ts";
import { createWorkspace, type Workspace } from "../src/workspace/workspace.ts";

export async function runWorkspace(
  workspace: Workspace,
  grading: Pick<SimulateRequest, "isGrading" | "planned"> = { isGrading: false },
): Promise<RunResponse> {
  const request = prepareRun(workspace);
  if (request.kind === "stopped") return request;
  // A short run gets some seconds of real time, which a busy machine can exceed.
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  try {
    return await new Promise((resolve, reject) => {
      simulate({ ...request, ...grading }, resolve).then(resolve, reject);
    });
  } finally {
    clock.mockRestore();
  }
}

/** Makes a step's short run with the given code. */
export function runStep(stepId: string, code: string): Promise<RunResponse> {
  return runWorkspace({ ...createWorkspace(getStep(stepId)), code });
}

export function assertFinished(response: RunResponse): asserts response is FinishedRun {
  if (response.kind === "stopped") throw new Error(`The run was stopped: ${response.headline}`);
}

export type Edit = readonly [search: string | RegExp, replacement: string];

export function editStarter(stepId: string, ...edits: readonly Edit[]): string {
  return applyEdits(getStarterCode(getStep(stepId)), edits);
}

export function editSolution(stepId: string, ...edits: readonly Edit[]): string {
  return applyEdits(getSolution(getStep(stepId)), edits);
}

/** @throws {Error} if an edit changes nothing, which would silently test the unedited code */
function applyEdits(code: string, edits: readonly Edit[]): string {
  let edited = code;
  for (const [search, replacement] of edits) {
    const next = edited.replace(search, () => replacement);
    if (next === edited) throw new Error(`The code does not contain ${search}`);
    edited = next;
  }
  return edited;
}
