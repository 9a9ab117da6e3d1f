import { createStoppedRun, type FinishedRun, type RunResponse } from "@gossip-glomers/report/play";
import type { Runner } from "../src/runner/runner.ts";
import type { SimulateRequest } from "../src/worker/messages.ts";
import type { Workspace } from "../src/workspace/workspace.ts";

/** The node's behaviour follows from words in its code, so that a test can predict every verdict. */
export function isPassing({ code, seed }: Workspace): boolean {
  if (code.includes("broken")) return false;
  return !code.includes("fragile") || seed >= 3;
}

export function formatInputs({ step, code, options, seed, baseline }: Workspace): string {
  return JSON.stringify([step, code, options, seed, baseline]);
}

/** Returns `formatInputs` of the workspace for which a `FakeRunner` made this response. */
export function readInputs(response: RunResponse): string | undefined {
  return response.kind === "stopped" ? response.because : Object.keys(response.stepLines)[0];
}

/** Responds only when the test says so, in any order, and even after a cancellation. */
export class FakeRunner implements Runner {
  readonly #pending: (() => void)[];
  readonly #validRun: FinishedRun;

  /** @param pending receives a function for each request, which delivers its response */
  constructor(pending: (() => void)[], validRun: FinishedRun) {
    this.#pending = pending;
    this.#validRun = validRun;
  }

  async prepare({ step, code, options, seed, baseline }: Workspace): Promise<SimulateRequest> {
    const baselineNode = baseline === undefined ? null : { name: "5b", code: baseline, isSameProgram: false };
    const lesson = { isStarterCode: false, challengeId: step, baseline: baselineNode };
    return { kind: "simulate", code, options, seed, isGrading: false, ...lesson };
  }

  run(request: SimulateRequest): Promise<RunResponse> {
    return new Promise((resolve) => this.#pending.push(() => resolve(this.#respond(request))));
  }

  cancel(): void {}

  #respond({ challengeId, code, options, seed, baseline, planned }: SimulateRequest): RunResponse {
    const workspace = { step: challengeId ?? "", code, options, seed, baseline: baseline?.code };
    const inputs = formatInputs(workspace);
    if (!isPassing(workspace)) return createStoppedRun("The node failed.", inputs);
    const response = { ...this.#validRun, stepLines: { [inputs]: 1 } };
    if (!planned) return response;
    const metrics = [["msgs/op", 1]] as const;
    return { ...response, evidence: { run: planned.name, status: "valid", problem: null, metrics } };
  }
}
