/** A part's verdict and report. Must be JSON-serializable, because a child process may send it. */
import type { Condition, Verdict } from "@gossip-glomers/challenges";
import type { Headline } from "@gossip-glomers/report";
import type { MovedRun } from "@gossip-glomers/report/terminal";
import type { Result } from "@gossip-glomers/runner/result/result";
import type { FalseStart } from "../program/wrong-guess.ts";

export type PartResult =
  | DecidedPart
  | { readonly kind: "interrupted"; readonly store: string | null }
  | { readonly kind: "error"; readonly error: string };

export interface Decision {
  readonly verdict: Verdict;
  /** Set if the program was auto-detected, and did not start as a node. */
  readonly falseStart: FalseStart | null;
}

export interface DecidedPart extends Decision {
  readonly kind: "decided";
  readonly report: Report;
  /** Absent unless a run has moved from virtual to real time. */
  readonly movedRuns?: readonly MovedRun[];
  /** Set if the first run needed real time, so that the whole part moved to real time. */
  readonly hasPartMoved?: true;
}

/** The report on the run that decided the part's verdict. */
export interface Report extends Result {
  /** The explanation of a failure. Empty if there is none. */
  readonly text: string;
  /**
   * The headline and cause that `text` shows. They may describe a shrunk run, whereas `findings` describes
   * the original run.
   */
  readonly lead?: Headline;
  /**
   * A short code listing. If a long report scrolls off the screen, we repeat `lead` and these rows below it.
   */
  readonly reminder?: readonly string[];
  /**
   * Explains the verdict: how a failed extra test differs from the official one, and which condition of the
   * task is broken. May be empty.
   */
  readonly basis: string;
  /** The condition that the headline breaks. Null or omitted if it breaks none by itself. */
  readonly condition?: Condition | null;
  /** Whether the explanation omits the fix, so that only the challenge's hints reveal it. */
  readonly withholdsRemedy?: boolean;
  /** The simulated date to show in the conclusion, if a node read the wall clock. */
  readonly wallClockDay?: string | undefined;
  /** The URL of the run's HTML report. A run that crashed has none. */
  readonly pageUrl: string | null;
  /** The folder with the nodes' logs, if the report names it. */
  readonly logs?: string | undefined;
  /** Warnings that are shown even if the part passed. */
  readonly notes: readonly string[];
  /** If the part passed with a warning about an exception, this is the exception's code listing. */
  readonly listing?: string | undefined;
}

export const EMPTY_REPORT: Report = {
  status: "unknown",
  findings: [],
  page: null,
  store: null,
  again: null,
  text: "",
  basis: "",
  pageUrl: null,
  notes: [],
};

export type TimedResult = PartResult & { readonly tookMs: number };

/** The latest result of each part, by the part's id. */
export type PartResults = ReadonlyMap<string, TimedResult>;

export function createErrorResult(error: string): PartResult {
  return { kind: "error", error };
}
