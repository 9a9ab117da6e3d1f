/**
 * The response to a run request. The server of `glomers play --bin` sends it over HTTP, so it must be
 * serialisable as JSON.
 */
import type { Check, Evidence, MetricName } from "@gossip-glomers/challenges";
import type { PageData } from "../page-data.ts";

export type RunResponse = (FinishedRun | StoppedRun) & { readonly evidence?: Evidence };

interface CheckedRun {
  /** The check that the run failed, apart from those in `limits`. Null or omitted if it is unknown. */
  readonly failedCheck?: Check | null;
}

/** A run that reached its end and has a verdict. */
export interface FinishedRun extends CheckedRun {
  readonly kind: "finished";
  readonly data: PageData;
  /** The text of `trace.jsonl`. It is empty for a valid grading run, whose trace can be 20 MB. */
  readonly trace: string;
  /** The source line of each step of an explanation, keyed by the playground's `getStepKey`. */
  readonly stepLines: Readonly<Record<string, number>>;
  readonly limits: readonly LimitResult[];
  /**
   * The first uncaught error, or else the first logged one. If the run failed, this may also be a likely
   * mistake, such as a misspelt field.
   */
  readonly error: LineNote | null;
  /** The line that the explanation blames. Null if it blames none, or the source is not available. */
  readonly blame: LineNote | null;
}

/** A run without a verdict: a syntax error, an endless loop, a message storm, a node that does not start. */
export interface StoppedRun extends CheckedRun {
  readonly kind: "stopped";
  readonly headline: string;
  readonly because: string;
  /** Null if the line is unknown. */
  readonly line: number | null;
}

/** How a run did against an official limit, or against a rule of the lesson. */
export interface LimitResult {
  /** Null for a rule of the lesson. */
  readonly metric: MetricName | null;
  /** Set for a rule that is one of the part's conditions. */
  readonly check?: Check;
  /** The limit, in words. */
  readonly text: string;
  /** Whether this is only a goal, which a node may miss and still solve the step. */
  readonly isGoal?: boolean;
  /** The measured value. Null if the limit does not apply, because the run is invalid or has a partition. */
  readonly value: string | null;
  /** A sentence that says how the limit was exceeded, or null if it was met or not measured. */
  readonly violation: string | null;
  /** The reason for the violation, or empty if the trace does not show one. */
  readonly cause: string;
}

/** A text that the editor shows below a line of the source. */
export interface LineNote {
  readonly line: number;
  readonly text: string;
}

export function createStoppedRun(headline: string, because: string, line: number | null = null): StoppedRun {
  return { kind: "stopped", headline, because, line };
}
