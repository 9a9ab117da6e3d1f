/**
 * Finds the periods of a run in which all nodes were up and no message was lost.
 *
 * A partition from 2 s to 5 s and a message that is lost at 9 s leave three periods: 0 to 2 s, 5 to 9 s, and
 * 9 s to the end. Only time within one period counts as time in which replicas could have converged.
 */
import { type Fault, listOutages, type Nanoseconds, type Run } from "@gossip-glomers/history";

export interface QuietPeriod {
  readonly start: Nanoseconds;
  /** Infinity for the last period. */
  readonly end: Nanoseconds;
  /** The duration of the outage that ended at `start`. Zero after a single lost message. */
  readonly previousOutage: Nanoseconds;
}

type Disturbance =
  | { readonly kind: "fault-begins" | "fault-ends"; readonly at: Nanoseconds; readonly fault: Fault }
  | { readonly kind: "message-lost"; readonly at: Nanoseconds };

/** In order of time. A period may be empty. */
export function listQuietPeriods(run: Run): readonly QuietPeriod[] {
  const periods: QuietPeriod[] = [];
  const activeFaults = new Set<Fault>();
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
  const disturbances: Disturbance[] = [];
  for (const fault of listOutages(run)) {
    disturbances.push({ kind: "fault-begins", at: fault.from, fault });
    if (Number.isFinite(fault.to)) disturbances.push({ kind: "fault-ends", at: fault.to, fault });
  }
  for (const { at } of run.drops.values()) disturbances.push({ kind: "message-lost", at });
  return disturbances.sort((a, b) => a.at - b.at);
}
