/**
 * Runs one workload, from starting the nodes to the verdict. The command line, `simulate` and the playground
 * all use it.
 *
 * A run needs options, a seed, and an environment: a clock, and a host for the nodes. Everything that happens
 * becomes an event, and the checkers see only the events. In virtual time, the same options and seed give the
 * same events, in Node and in a browser.
 */

import type { TraceEvent } from "@gossip-glomers/trace";
import { concludeCrash, createCrashedOutcome, qualifyRealTimeAdvice } from "./crash.ts";
import { type JudgeConfig, judgeEvents } from "./judge-events.ts";
import type { RunOutcome } from "./outcome.ts";
import { detectSharedState } from "./shared-state.ts";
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

/** Gives the checkers' verdict on a recording, or explains why it has none. */
export async function judgeSimulation(config: JudgeConfig, output: SimulationOutput): Promise<RunOutcome> {
  const { events, stopReason } = output;
  // Give no verdict if the nodes share variables. Such nodes could pass in this simulation, but would fail as
  // separate processes.
  const sharedState = config.mayShareState === true ? detectSharedState(events, config.options.nodes) : null;
  if (sharedState !== null) return createCrashedOutcome(events, sharedState);
  if (stopReason?.kind === "crash" || stopReason?.kind === "budget")
    return qualifyRealTimeAdvice(concludeCrash(output, stopReason), config.options);
  // The diagnostics run later, when a caller first reads the findings.
  return qualifyRealTimeAdvice(await judgeEvents(config, output), config.options);
}
