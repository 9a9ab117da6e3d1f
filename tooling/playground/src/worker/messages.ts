/**
 * The requests that the page sends to the worker, and their responses. The server of `glomers play --bin`
 * sends the same responses, so they must survive JSON.
 */
import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import type { Evidence, MetricName, PlannedRun } from "@gossip-glomers/engine";
import type { PageData } from "@gossip-glomers/report";

/** Runs a user's node in the simulator, and checks the run. */
export interface SimulateRequest {
  readonly kind: "simulate";
  /** Instrumented CommonJS, from `editor/compile.ts`. */
  readonly code: string;
  /** Whether the user has not yet changed the step's code. */
  readonly isStarterCode: boolean;
  /** Arguments of `glomers test`. */
  readonly options: string;
  readonly seed: number;
  /** The challenge whose limits apply, such as `3d`. */
  readonly challengeId: string | null;
  /** The compiled node to compare with, if a limit is relative to another step. */
  readonly baselineCode: string | null;
  /** Grading runs are allowed to take longer. A valid grading run returns no trace. */
  readonly isGrading: boolean;
  /** Set if this is one of the challenge's runs. The response then includes `evidence`. */
  readonly planned?: PlannedRun | null;
}

/** Checks a run that was made elsewhere. */
export interface CheckRequest {
  readonly kind: "check";
  /** File contents by path. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** The path of a run's folder, or of a history file. */
  readonly path: string;
  /** Null to use the workload that the run recorded. */
  readonly workload: string | null;
}

/** Replays a failed run, to record the lines behind its first finding. */
export interface ReplayRequest {
  /** The user's code, not compiled. */
  readonly source: string;
  readonly options: string;
  readonly seed: number;
  readonly trace: string;
  readonly finding: Finding;
}

/** The only message to a replay's worker. The response is a `RunCode`, or null. */
export interface ReplayEnvelope {
  readonly replay: ReplayRequest;
  /** The bundle of `recorder/bundle.ts`. */
  readonly recorderScript: string;
}

export type RunRequest = SimulateRequest | CheckRequest;

export type RunResponse = (FinishedRun | StoppedRun) & { readonly evidence?: Evidence };

/** The envelopes of `postMessage`. The `id` matches a response to its request. */
export interface RequestEnvelope {
  readonly id: number;
  readonly request: RunRequest;
}

export interface ResponseEnvelope {
  readonly id: number;
  readonly response: RunResponse;
}

/** Sent during a grading run, once per simulated second. */
export interface ProgressEnvelope {
  readonly id: number;
  readonly simulatedSeconds: number;
}

/** A run that reached its end and has a verdict. */
export interface FinishedRun {
  readonly kind: "finished";
  readonly data: PageData;
  /** The text of `trace.jsonl`. It is empty for a valid grading run, whose trace can be 20 MB. */
  readonly trace: string;
  /** The source line of each step of an explanation, by `getStepKey`. */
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
export interface StoppedRun {
  readonly kind: "stopped";
  readonly headline: string;
  readonly because: string;
  /** Null if the line is unknown. */
  readonly line: number | null;
  /** Whether the code failed to compile or threw, as half-written code does. */
  readonly isCodeError: boolean;
}

export interface LimitExplanation {
  readonly headline: string;
  readonly because: string;
}

/** How a run did against an official limit, or against a rule of the lesson. */
export interface LimitResult {
  /** Null for a rule of the lesson (see `lessons/rules.ts`). */
  readonly metric: MetricName | null;
  /** The limit, in words. */
  readonly text: string;
  /** Whether this is only a goal of the lesson, which a node may miss and still solve the step. */
  readonly isGoal?: boolean;
  /** The measured value. Null if the limit does not apply, because the run is invalid or has a partition. */
  readonly value: string | null;
  /** A sentence that says how the limit was exceeded, or null if it was met. */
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
  return { kind: "stopped", headline, because, line, isCodeError: false };
}

/** Identifies a step of an explanation on both sides of `postMessage`. */
export function getStepKey({ message, operation, phrase }: StoryStep): string {
  if (message !== undefined) return `message ${message}`;
  if (operation !== undefined) return `operation ${operation}`;
  return JSON.stringify(phrase);
}
