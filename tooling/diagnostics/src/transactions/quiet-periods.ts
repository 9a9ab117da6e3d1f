/**
 * Finds the periods of a run in which all nodes were up and no message was lost.
 *
 * A partition from 2 s to 5 s and a message that is lost at 9 s leave three periods: 0 to 2 s, 5 to 9 s, and
 * 9 s to the end. Only time within one period counts as time in which replicas could have converged.
 */
import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, Operation } from "@gossip-glomers/history";
import { allFaultSteps } from "../steps/fault-steps.ts";
import type { Step } from "../story.ts";

export interface QuietPeriod {
  readonly start: Nanoseconds;
  /** Infinity for the last period. */
  readonly end: Nanoseconds;
  /** The duration of the outage that ended at `start`. Zero after a single lost message. */
  readonly previousOutage: Nanoseconds;
}

/** `fault` identifies a fault, so that its end can be matched with its beginning. */
type Disturbance =
  | { readonly kind: "fault-begins" | "fault-ends"; readonly at: Nanoseconds; readonly fault: string }
  | { readonly kind: "message-lost"; readonly at: Nanoseconds };

/** In order of time. A period may be empty. */
export function listQuietPeriods(run: Run): readonly QuietPeriod[] {
  const periods: QuietPeriod[] = [];
  const activeFaults = new Set<string>();
  let outageStart = 0;
  let lastDisturbedAt = 0;
  function endPeriod(end: Nanoseconds): void {
    periods.push({ start: lastDisturbedAt, end, previousOutage: lastDisturbedAt - outageStart });
    outageStart = end;
  }

  for (const disturbance of listDisturbances(run)) {
    if (activeFaults.size === 0) endPeriod(disturbance.at);
    if (disturbance.kind === "fault-begins") activeFaults.add(disturbance.fault);
    if (disturbance.kind === "fault-ends") activeFaults.delete(disturbance.fault);
    lastDisturbedAt = disturbance.at;
  }
  if (activeFaults.size === 0) endPeriod(Number.POSITIVE_INFINITY);
  return periods;
}

function listDisturbances(run: Run): readonly Disturbance[] {
  const nemesisOperations = run.history.filter(({ process }) => process === "nemesis");
  const disturbances: Disturbance[] = [];
  for (const step of allFaultSteps(run)) {
    const kind = step.role === "healed" || step.role === "restarted" ? "fault-ends" : "fault-begins";
    disturbances.push({ kind, at: step.at, fault: identifyFault(step, nemesisOperations) });
  }
  for (const { at } of run.drops.values()) disturbances.push({ kind: "message-lost", at });
  return disturbances.sort((a, b) => a.at - b.at);
}

/** Faults overlap: a node can be paused while it is down, and a one-way cut can outlast a partition. */
function identifyFault({ role, node, operation }: Step, nemesisOperations: readonly Operation[]): string {
  if (node !== undefined)
    return role === "killed" || role === "restarted" ? `${node} down` : `${node} paused`;
  // A partition names no node, so it is identified by the name that its `start-` and `stop-` share.
  const f = nemesisOperations.find(({ index }) => index === operation)?.f ?? "";
  return f.replace(/^(start|stop)-/, "");
}
