/** The user's input. Everything else on the page is derived from it, and a shared link holds exactly this. */
import { getStarterCode } from "../lessons/sources.ts";
import type { Step } from "../lessons/steps.ts";
import { loadCode } from "./storage.ts";

export interface Workspace {
  /** The id of the step. */
  readonly step: string;
  readonly code: string;
  /** Arguments of `glomers test`. */
  readonly options: string;
  readonly seed: number;
}

export type RunSettings = Pick<Workspace, "options" | "seed">;

export const DEFAULT_SEED = 3;

export function createWorkspace(step: Step): Workspace {
  return { step: step.id, code: getStarterCode(step), options: step.options, seed: DEFAULT_SEED };
}

/** Returns the workspace of a step, with the saved code if there is any. */
export function restoreWorkspace(step: Step): Workspace {
  const workspace = createWorkspace(step);
  return { ...workspace, code: loadCode("code", step.id) ?? workspace.code };
}

export function isSameWorkspace(a: Workspace, b: Workspace): boolean {
  return a.step === b.step && a.code === b.code && a.options === b.options && a.seed === b.seed;
}
