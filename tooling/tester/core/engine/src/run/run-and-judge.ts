/**
 * Runs one workload, from starting the nodes to the verdict. The command line, `simulate` and the playground
 * all use it.
 *
 * A run needs options, a seed, and an environment: a clock, and a host for the nodes. Everything that happens
 * becomes an event, and the checkers see only the events. In virtual time, the same options and seed give the
 * same events, in Node and in a browser.
 */

import type { TraceEvent } from "@gossip-glomers/trace";
import { judgeSimulation } from "./judge-simulation.ts";
import type { RunOutcome } from "./outcome.ts";
import { simulateRun } from "./simulate-run.ts";
import type { RunConfig } from "./simulation-config.ts";
import type { SimulationOutput } from "./simulation-output.ts";

/** @throws {WorkloadError} if the workload's own code is at fault, in which case there is no verdict */
export async function runAndJudge(config: RunConfig): Promise<RunOutcome> {
  const output = await collectSimulationOutput(config);
  return judgeSimulation(config, output);
}

/** Simulates a run until it completes or something stops it, and keeps its events. */
export async function collectSimulationOutput(config: RunConfig): Promise<SimulationOutput> {
  const events: TraceEvent[] = [];
  function write(event: TraceEvent): void {
    events.push(event);
    config.trace?.write(event);
  }
  const ending = await simulateRun({ ...config, trace: { write } }, () => events);
  return { events, ...ending };
}
