/**
 * Runs a workload and judges it, in Node and in a browser:
 *
 *     const options = parseTestArguments(["-w", "echo", "--node-count", "1", "--module", "node.js"]);
 *     const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
 */

export { GLOBAL_KINDS, simulatedGlobals, simulatedModules } from "@gossip-glomers/simulator";
export * from "./data.ts";
export type { Invariants } from "./invariants/invariant.ts";
export { createCrashedOutcome } from "./run/crash.ts";
export {
  type CreateEnvironment,
  type Environment,
  inVirtualTime,
  type Server,
} from "./run/environment.ts";
export { judgeSimulation } from "./run/judge-simulation.ts";
export { collectSimulationOutput, runAndJudge } from "./run/run-and-judge.ts";
export { RunMonitor } from "./run/run-monitor.ts";
export { simulateRun } from "./run/simulate-run.ts";
export type { SimulationBudget } from "./run/simulation-budget.ts";
export type { RunConfig } from "./run/simulation-config.ts";
export type { RunEnding, SimulationOutput } from "./run/simulation-output.ts";
