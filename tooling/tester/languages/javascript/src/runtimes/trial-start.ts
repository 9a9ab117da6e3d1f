/** Runs one node briefly to check that a program starts. Nothing is judged, so any workload will do. */
import { parseTestArguments, type RealTimeNeed } from "@gossip-glomers/engine";
import type { WorkerPool } from "@gossip-glomers/host/worker/worker-pool";
import type { NodeFault, TraceEvent } from "@gossip-glomers/trace";

const ARGUMENTS = "-w echo --module trial --node-count 1 --time-limit 1 --rate 1".split(" ");

export interface TrialStart {
  readonly hasStarted: boolean;
  /** Set if an unsupported feature stopped the node. */
  readonly realTimeNeed: RealTimeNeed | undefined;
  readonly faults: readonly NodeFault[];
}

export async function startTrial(pool: WorkerPool): Promise<TrialStart> {
  const options = parseTestArguments(ARGUMENTS, []);
  const job = { kind: "run", options, seed: 1, omitsSourceLines: true };
  const faults: NodeFault[] = [];
  function onEvent(event: TraceEvent): void {
    if (event.kind === "fault") faults.push(event.fault);
  }
  const { run } = await pool.perform(job, { onEvent, onNote() {}, mutesOutput: true });
  const crash = run?.stopReason?.kind === "crash" ? run.stopReason.crash : null;
  return { hasStarted: crash === null, realTimeNeed: crash?.realTimeNeed, faults };
}
