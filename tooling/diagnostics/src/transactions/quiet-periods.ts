/** Finds the periods of a run in which all nodes were up and no message was lost. */
import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { allFaultSteps } from "../steps/fault-steps.ts";

export interface QuietPeriod {
  readonly start: Nanoseconds;
  /** Infinity for the last period. */
  readonly end: Nanoseconds;
  /** The duration of the outage that ended at `start`. Zero after a single lost message. */
  readonly previousOutage: Nanoseconds;
}

interface Disturbance {
  readonly at: Nanoseconds;
  /** Identifies the fault, so that its end can be matched with its beginning. Absent for a lost message. */
  readonly fault?: string;
  readonly isEnd?: boolean;
}

export function listQuietPeriods(run: Run): readonly QuietPeriod[] {
  const periods: QuietPeriod[] = [];
  const activeFaults = new Set<string>();
  let outageStart = 0;
  let start = 0;
  for (const { at, fault, isEnd } of listDisturbances(run)) {
    if (activeFaults.size === 0) {
      periods.push({ start, end: at, previousOutage: start - outageStart });
      outageStart = at;
    }
    if (fault !== undefined && isEnd) activeFaults.delete(fault);
    else if (fault !== undefined) activeFaults.add(fault);
    start = at;
  }
  if (activeFaults.size === 0) {
    periods.push({ start, end: Number.POSITIVE_INFINITY, previousOutage: start - outageStart });
  }
  return periods;
}

function listDisturbances(run: Run): readonly Disturbance[] {
  const nemesisOperations = run.history.filter(({ process }) => process === "nemesis");
  const disturbances: Disturbance[] = [];
  for (const { role, at, node, operation } of allFaultSteps(run)) {
    const f = nemesisOperations.find(({ index }) => index === operation)?.f ?? "";
    // A node can be paused while it is down, and a one-way cut can overlap a partition.
    const kind = role === "killed" || role === "restarted" ? "down" : "unreachable";
    // A partition names no node, so it is identified by the name that its `start-` and `stop-` share.
    const fault = node === undefined ? f.replace(/^(start|stop)-/, "") : `${node} ${kind}`;
    disturbances.push({ at, fault, isEnd: role === "healed" || role === "restarted" });
  }
  for (const { at } of run.drops.values()) disturbances.push({ at });
  return disturbances.sort((a, b) => a.at - b.at);
}
