/** Explains when CPU load may have affected a run, using the same rule as challenge grading. */

import {
  describeWait,
  examineLoad,
  findWaitBehindMisses,
  findWaitDuringStart,
  gradeRun,
  matchParts,
  readReportedMetrics,
  type Wait,
  withoutTargets,
} from "@gossip-glomers/challenges";
import {
  diagnoseOverload,
  diagnoseSlowStart,
  type Finding,
  type Phrase,
  render,
} from "@gossip-glomers/diagnostics";
import {
  describeSuspension,
  type JudgedRun,
  type MachineLoad,
  type RunResult,
} from "@gossip-glomers/engine/data";
import { type Latencies, summarizeLatencies } from "@gossip-glomers/engine/stored";

export interface MeasuredRun
  extends Pick<RunResult, "header" | "valid" | "results" | "run" | "listAnomalies"> {
  readonly findings?: readonly Pick<Finding, "kind" | "traits">[];
}

/** Returns null unless a busy machine or slow nodes may have affected the run. */
export function describeBusyRun(judged: JudgedRun): string | null {
  const { header, run, interrupted = null, part } = judged;
  if (header.clock === "virtual" || run.isUntimed) return null;
  // Skip a run that was cut short, because it misses its rate anyway. Also skip a node that broke a rule of
  // its part, because load cannot cause that.
  if (interrupted !== null || judged.isAborted || part?.finding?.kind === "disqualified") return null;
  const explanation = explainOverload(judged, summarizeLatencies(run));
  return explanation.length === 0 ? null : render(explanation);
}

/** Returns the sentences about CPU load or slow nodes, or none if neither affected the run. */
export function explainOverload(measured: MeasuredRun, clientLatencies: Latencies | null): readonly Phrase[] {
  const { header, valid, run } = measured;
  const { machineLoad } = run;
  // Skip a suspended machine. That looks like load, but has its own finding.
  if (valid === "unknown" && describeSuspension(machineLoad) !== null) return [];
  const wait = findCpuWait(measured);
  const symptoms = wait === null ? null : describeWait(wait);
  const listFindings = () => measured.findings ?? [];
  return diagnoseOverload({ header, valid, run, listFindings, machineLoad, symptoms, clientLatencies });
}

export function explainSlowStart(machineLoad: MachineLoad | null): readonly Phrase[] {
  const wait = findWaitDuringStart(machineLoad);
  return wait === null ? [] : diagnoseSlowStart(describeWait(wait));
}

/**
 * Returns the wait for a CPU that may have affected the run, or null. If a valid run missed a limit, the wait
 * must explain that miss. Otherwise it must explain the run's failure.
 */
function findCpuWait(measured: MeasuredRun): Wait | null {
  const { header, valid, results } = measured;
  const { machineLoad } = measured.run;
  if (machineLoad === null) return null;
  const metrics = readReportedMetrics(results);
  const parts = valid === true ? matchParts(header).map(withoutTargets) : [];
  const misses = parts.map((part) => gradeRun(part, valid, metrics).missed);
  if (misses.every((missed) => missed.length === 0))
    return examineLoad(machineLoad, measured).cpuWait ?? null;
  const waits = misses.map((missed) => findWaitBehindMisses(machineLoad, missed, metrics));
  return waits.find((wait) => wait !== null) ?? null;
}
