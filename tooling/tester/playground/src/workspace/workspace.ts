/** The user's input. Everything else on the page is derived from it, and a shared link holds exactly this. */
import { getStarterCode } from "../lessons/sources.ts";
import type { Step } from "../lessons/steps.ts";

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

export function isSameWorkspace(a: Workspace, b: Workspace): boolean {
  return a.step === b.step && a.code === b.code && isSameSettings(a, b);
}

export function isSameSettings(a: RunSettings, b: RunSettings): boolean {
  return a.options === b.options && a.seed === b.seed;
}

/** Parses stored settings. Returns null if there are none, or they are malformed. */
export function parseSettings(json: string | null): RunSettings | null {
  try {
    const { options, seed }: Record<string, unknown> = JSON.parse(json ?? "null") ?? {};
    return typeof options === "string" && typeof seed === "number" ? { options, seed } : null;
  } catch {
    return null;
  }
}
