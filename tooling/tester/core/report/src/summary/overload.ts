/** Explains when CPU load may have affected a run, using the same rule as challenge grading. */

import {
  describeWait,
  examineLoad,
  excuseMisses,
  excuseStart,
  gradeRun,
  matchParts,
  readReportedMetrics,
  type Wait,
  withoutTargets,
} from "@gossip-glomers/challenges";
import { diagnoseOverload, diagnoseSlowStart, type Finding, type Phrase } from "@gossip-glomers/diagnostics";
import { describeSuspension, type MachineLoad, type RunResult } from "@gossip-glomers/engine/data";
import type { Latencies } from "@gossip-glomers/engine/stored";

export interface MeasuredRun
  extends Pick<RunResult, "header" | "valid" | "results" | "run" | "machineLoad" | "listAnomalies"> {
  readonly findings?: readonly Pick<Finding, "kind" | "traits">[];
}

export function explainOverload(measured: MeasuredRun, clientLatencies: Latencies | null): readonly Phrase[] {
  const { header, valid, run, machineLoad, findings = [] } = measured;
  // A suspension looks like load, but has a finding of its own.
  if (valid === "unknown" && describeSuspension(machineLoad) !== null) return [];
  const wait = findExcusingWait(measured);
  const symptoms = wait === null ? null : describeWait(wait);
  return diagnoseOverload({ header, valid, run, findings, machineLoad, symptoms, clientLatencies });
}

export function explainSlowStart(machineLoad: MachineLoad | null): readonly Phrase[] {
  const wait = excuseStart(machineLoad);
  return wait === null ? [] : diagnoseSlowStart(describeWait(wait));
}

function findExcusingWait(measured: MeasuredRun): Wait | null {
  const { header, valid, results, machineLoad } = measured;
  if (machineLoad === null) return null;
  const metrics = readReportedMetrics(results);
  const parts = valid === true ? matchParts(header).map(withoutTargets) : [];
  const misses = parts.map((part) => gradeRun(part, valid, metrics).missed);
  if (misses.every((missed) => missed.length === 0))
    return examineLoad(machineLoad, measured).excusingWait ?? null;
  const waits = misses.map((missed) => excuseMisses(machineLoad, missed, metrics));
  return waits.find((wait) => wait !== null) ?? null;
}
