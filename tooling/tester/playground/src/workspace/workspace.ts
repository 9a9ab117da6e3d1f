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
  /**
   * The user's solution of the step that this step is compared with. Without one, our solution is the
   * baseline.
   */
  readonly baseline?: string | undefined;
}

/** The inputs of grading. The options and the seed are not among them, because each test has its own. */
export interface Submission extends Pick<Workspace, "step" | "code" | "baseline"> {
  /** Someone else's code is graded too, but does not solve the step. */
  readonly isLinkCode: boolean;
}

export type RunSettings = Pick<Workspace, "options" | "seed">;

export const DEFAULT_SEED = 3;

export function createWorkspace(step: Step): Workspace {
  return { step: step.id, code: getStarterCode(step), options: step.options, seed: DEFAULT_SEED };
}

export function isSameWorkspace(a: Workspace, b: Workspace): boolean {
  return a.step === b.step && a.code === b.code && a.baseline === b.baseline && isSameSettings(a, b);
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
