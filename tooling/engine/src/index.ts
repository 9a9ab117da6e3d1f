/**
 * Runs a workload and judges it, in Node and in a browser:
 *
 *     const options = parseTestArguments(["-w", "echo", "--node-count", "1", "--module", "node.js"]);
 *     const ending = await runAndJudge({ options, seed: 1, stage: inVirtualTime(server) });
 */

export { simulatedGlobals } from "@gossip-glomers/simulator";
export * from "./data.ts";
export { crashed, runAndJudge } from "./run/run-and-judge.ts";
export { inVirtualTime, type MakeStage, type Server, type Stage } from "./run/stage.ts";
export type { RunPlan } from "./run/test-plan.ts";
export { workloadFor } from "./workloads/registry.ts";
