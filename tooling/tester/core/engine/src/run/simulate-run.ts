/** Runs the simulator under the run's monitors, and works out why it stopped. */
import { runSimulation } from "@gossip-glomers/simulator";
import { DEFAULT_START_DATE } from "@gossip-glomers/simulator/vocabulary";
import type { TraceEvent } from "@gossip-glomers/trace";
import { WorkloadError } from "../workloads/define/workload-error.ts";
import { describeCrash } from "./crash.ts";
import { type ListEvents, Monitors } from "./monitors.ts";
import { buildSimulationConfig, type RunConfig } from "./simulation-config.ts";
import type { RunEnding, StopReason } from "./simulation-output.ts";
import { describeSuspension } from "./suspension.ts";

/** Sends the events to `config.trace`. Unlike `collectSimulationOutput`, it does not keep them. */
export async function simulateRun(config: RunConfig, listEvents: ListEvents): Promise<RunEnding> {
  const { options } = config;
  const monitors = new Monitors(config, listEvents);
  const { storm } = monitors;
  function write(event: TraceEvent): void {
    monitors.write(event);
    config.trace?.write(event);
  }
  // The playground has no monitors, so it still works in browsers without `AbortSignal.any`.
  const signals = [monitors.signal, config.signal].filter((each) => each !== undefined);
  const monitored = monitors.isEmpty ? config : { ...config, signal: AbortSignal.any(signals) };
  const simulation = buildSimulationConfig(monitored, { write });
  // Attaching the storm limit lets it delay messages. In real time, attach it only if a message storm would
  // fail the run. Other runs must behave as on Maelstrom, where a node can pass despite a storm.
  if (options.subject.kind !== "bin" || config.endsAtFatalMistake === true) storm?.attach(simulation);

  let stopReason: StopReason | null = null;
  try {
    // The history is not needed: the checkers rebuild it from the events.
    const { fatalMistake } = await runSimulation(simulation);
    if (fatalMistake !== undefined) stopReason = { kind: "ended early", mistake: fatalMistake };
  } catch (error) {
    if (error instanceof WorkloadError) throw error;
    // Ignore an error after an abort, which probably caused it.
    if (monitored.signal?.aborted !== true) {
      config.onCrash?.();
      const crash = describeCrash(error, options, listEvents, storm?.isStormRising === true);
      const mayBeDueToSuspension = !crash.isNodesFault && describeSuspension(config.machineLoad?.()) !== null;
      stopReason = mayBeDueToSuspension ? { kind: "suspension" } : { kind: "crash", crash };
    }
  } finally {
    storm?.close();
  }
  const startDate = options.startDate ?? DEFAULT_START_DATE;
  return {
    stopReason: stopReason ?? monitors.stopReason,
    hasDelayedMessages: storm?.hasDelayedMessages === true && monitors.stopReason === null,
    wallClockDay: simulation.host.hasReadWallClock === true ? startDate : undefined,
  };
}
