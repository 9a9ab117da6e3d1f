/** The inputs for running one part of a challenge. */
import type { Overlap, Part } from "@gossip-glomers/challenges";
import type { Subject } from "@gossip-glomers/engine";

/** A part to run. Must be JSON-serializable, because a child process may run it. */
export interface PartTask {
  readonly part: Part;
  readonly subject: Subject;
  /** Whether the program was auto-detected rather than named by the user. */
  readonly isGuess: boolean;
  readonly seed: number;
  /** Arguments of `glomers test` that are added to every run. */
  readonly testArguments: readonly string[];
  /** Whether to skip the extra tests, as `--maelstrom-compat` does. */
  readonly isOfficialOnly: boolean;
  /** True with `--virtual`. Runs then stay in virtual time, even if we cannot judge them there. */
  readonly isVirtualOnly: boolean;
  /** The other clusters that may run at the same time as one of this part's runs. */
  readonly overlapsWith: Overlap;
  readonly store: string;
  /**
   * Whether passing runs are stored, with their HTML reports. In virtual time, storing is a third of the
   * work.
   */
  readonly storesPassingRuns: boolean;
  readonly presentation: Presentation;
}

/** How a failure is printed. */
export interface Presentation {
  readonly colours: boolean;
  readonly columns: number;
  readonly interactive: boolean;
  readonly isVerbose: boolean;
  /**
   * Whether the program is the user's own. The output then ends with a conclusion, and a single command to
   * rerun the test.
   */
  readonly isOwnProgram: boolean;
}

export interface PartContext {
  readonly directory: string;
  readonly interruption: { readonly signal: AbortSignal };
  readonly version: string;
  /** Present in a round of `--watch`. */
  readonly watch?: { readonly claimRun: (folder: string) => void };
  /**
   * Whether the user will see this part's failure report. The answer may depend on parts that are still
   * running.
   */
  isWorthShrinking(): Promise<boolean>;
  /** Resolves once no other part is running. Other parts then cannot start until this part ends. */
  waitUntilAlone(): Promise<void>;
}
