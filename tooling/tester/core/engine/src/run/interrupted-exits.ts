import type { TraceEvent } from "@gossip-glomers/trace";

/** The signals that interrupt a run. */
const INTERRUPTING_SIGNALS: readonly string[] = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * Drops the node exits that an interruption caused, so that they are not reported as crashes. A terminal
 * signals our whole process group, and a node belongs to that group for a moment while it starts.
 */
export function dropInterruptedExits(events: readonly TraceEvent[]): readonly TraceEvent[] {
  return events.filter((event) => !isExitOnInterruption(event));
}

function isExitOnInterruption(event: TraceEvent): boolean {
  if (event.kind !== "fault" || event.fault.fault !== "exited") return false;
  return INTERRUPTING_SIGNALS.includes(event.fault.signal ?? "");
}
