/** Decides whether a node is to blame for an error that ended a run before its verdict. */

import { findUnmatchedReplies, type Run, type SetupFailure } from "@gossip-glomers/trace";
import { findMalformedRequests } from "@gossip-glomers/trace/service-requests";

/** The error that ended a run, as plain data. */
export interface RunError {
  readonly name: string;
  readonly message: string;
  /** Set if a node's setup failed. */
  readonly setupFailure?: SetupFailure;
}

/** Whether a slow machine can explain the error. Slowness never explains a node's exit or invalid output. */
export function mayBeSlowStart({ setupFailure: failure }: RunError, run: Run): boolean {
  if (failure === undefined) return true;
  if (findMalformedRequests(run).length > 0) return false;
  const hasFault = run.nodeFaults.some(
    ({ node, fault }) => node === failure.node && fault.fault !== "late-reply",
  );
  const hasUnfinishedLine = failure.problem !== "exit" && failure.hasUnfinishedLine === true;
  return !hasFault && !hasDeadlock(run) && !hasUnfinishedLine && findUnmatchedReplies(run).length === 0;
}

export function hasDeadlock(run: Run): boolean {
  return run.nodeFaults.some(({ fault }) => fault.fault === "deadlock");
}
