import type { ProgramRequest } from "./assign/assign-programs.ts";

/** The options of `glomers challenges`. */
export interface ChallengesOptions extends ProgramRequest {
  /** The ids of the selected parts, including unofficial variants such as 5c+f. */
  readonly ids: readonly string[];
  /** The value of `--hint`, or true if it has none. */
  readonly hint: string | true | null;
  readonly save: boolean;
  readonly changed: boolean;
  readonly watch: boolean;
  /** Arguments of `glomers test` that are added to every run. */
  readonly testArguments: readonly string[];
  readonly verbose: boolean;
  readonly jobs: number | null;
  readonly seed: number | null;
  readonly store: string;
}

/**
 * Whether the run includes the extra tests and uses the default options. Only then does a pass fully count.
 */
export function isFullTest({ testArguments }: ChallengesOptions): boolean {
  return testArguments.length === 0;
}
