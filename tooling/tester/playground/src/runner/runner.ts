import type { RunResponse, StoppedRun } from "@gossip-glomers/report/play";
import type { SimulateRequest } from "../worker/messages.ts";
import type { Workspace } from "../workspace/workspace.ts";

/** Only grading runs report their progress. */
export type ProgressListener = (simulatedSeconds: number) => void;

/** Runs nodes for the page: in a worker, or on the server of `glomers play`. */
export interface Runner {
  /** Compiles the workspace into a request. A syntax error gives a stopped run instead. */
  prepare(workspace: Workspace): Promise<SimulateRequest | StoppedRun>;
  /** Resolves to null if the request was cancelled, or replaced by a newer one. */
  run(request: SimulateRequest, onProgress?: ProgressListener): Promise<RunResponse | null>;
  /** Cancels the running and queued requests. */
  cancel(): void;
}
