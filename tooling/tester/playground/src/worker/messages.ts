/** The requests that the page sends to the worker, and the envelopes of their responses. */

import type { PlannedRun } from "@gossip-glomers/challenges";
import type { Finding, StoryStep } from "@gossip-glomers/diagnostics";
import type { RunResponse } from "@gossip-glomers/report/play";
import type { BaselineNode } from "../lessons/baseline.ts";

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
  /** The compiled node to compare with, if the step has one. */
  readonly baseline: BaselineNode | null;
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

/** Identifies a step of an explanation on both sides of `postMessage`. */
export function getStepKey({ message, operation, phrase }: StoryStep): string {
  if (message !== undefined) return `message ${message}`;
  if (operation !== undefined) return `operation ${operation}`;
  return JSON.stringify(phrase);
}
