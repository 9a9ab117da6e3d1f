/**
 * Finds replies that may have been late only because the machine was overloaded. If the workbench's timers
 * fired 200 ms late, the workbench may also have read an on-time reply 200 ms late.
 */
import type { Nanoseconds, NodeFaultEvent, Run } from "@gossip-glomers/trace";
import { findLateRequest } from "./late-reply.ts";

/** The longest time that a client waits for a reply. */
export const CLIENT_TIMEOUT_NS: Nanoseconds = 5e9;

/** @param lateness the longest delay of the workbench's own timers */
export function findRepliesDelayedByLoad(run: Run, lateness: Nanoseconds): ReadonlySet<NodeFaultEvent> {
  const delayed = run.nodeFaults.filter((event) => {
    if (event.fault.fault === "late-reply" && event.fault.isTimeRough === true) return false;
    const late = findLateRequest(run, event);
    if (late === undefined) return false;
    const timedOutAt = Math.min(late.until, late.request.at + CLIENT_TIMEOUT_NS);
    return event.at - timedOutAt <= lateness;
  });
  return new Set(delayed);
}
