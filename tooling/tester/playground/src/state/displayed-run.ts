/** A run as the page shows it: the response, its parsed trace, and the workspace that it came from. */

import type { RunResponse } from "@gossip-glomers/report/play";
import { parseTrace, type Run, runOfEvents } from "@gossip-glomers/trace";
import type { Workspace } from "../workspace/workspace.ts";

/** A run that the build made, so that the page can show a result before its worker has started. */
export interface PrecomputedRun {
  readonly workspace: Workspace;
  readonly response: RunResponse;
}

export interface DisplayedRun extends PrecomputedRun {
  /** Null if the run was stopped. */
  readonly run: Run | null;
  /** Real time from the request to the response. Zero if nothing had to run. */
  readonly elapsedMs: number;
}

export function createDisplayedRun(
  workspace: Workspace,
  response: RunResponse,
  elapsedMs: number,
): DisplayedRun {
  return { workspace, response, run: parseRun(response), elapsedMs };
}

export function parseRun(response: RunResponse): Run | null {
  return response.kind === "finished" ? runOfEvents(parseTrace(response.trace).events) : null;
}
