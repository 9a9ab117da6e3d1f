/** `simulate`: a sweep that users call from their own tests, with a module or a `server` function. */

import { hasEndedInStorm } from "@gossip-glomers/challenges";
import { getUserDirectory, returnToUserDirectory } from "@gossip-glomers/host/worker/scratch-directory";
import { escapeControls, escapeWorkflowCommands } from "@gossip-glomers/report/terminal";
import { findFailureCause } from "@gossip-glomers/runner/run/cause";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { loadInvariants } from "@gossip-glomers/runner/workload/load-invariants";
import { redirectBuiltins } from "@gossip-glomers/simulator/node";
import { hasUnsimulatedPowerLoss } from "@gossip-glomers/trace";
import { createEventLogger } from "../print/event-logger.ts";
import type * as api from "./api.ts";
import { appendSeed } from "./failure.ts";
import { createFunctionRunner } from "./function-runner.ts";
import { createModuleRunner, toModuleFile } from "./module-runner.ts";
import { type Plan, planRuns } from "./plan.ts";
import type { Runner } from "./runner.ts";
import { toSimulatedRun } from "./simulated-run.ts";
import { listWarnings, WarningLog } from "./warnings.ts";

// This must happen on import, before the test loads a server function and its packages.
redirectBuiltins();

export const simulate: typeof api.simulate = async (server, options, also) => {
  const isFunction = typeof server === "function";
  const plan = planRuns(isFunction ? null : toModuleFile(server), options);
  const warnings = new WarningLog();
  try {
    const runner = isFunction ? createFunctionRunner(server) : await createModuleRunner(plan);
    await runSeeds({ plan, runner, warnings }, options, also);
  } finally {
    await returnToUserDirectory();
    const name = isFunction ? server.name || "a function" : plan.subject.file;
    for (const line of warnings.render(`the ${plan.workload.name} simulation of ${name}`))
      writeToStderr(line);
  }
};

interface Simulation {
  readonly plan: Plan;
  readonly runner: Runner;
  readonly warnings: WarningLog;
}

async function runSeeds(
  { plan, runner, warnings }: Simulation,
  options: api.SimulateOptions<api.AnyWorkload>,
  also: Parameters<typeof api.simulate>[2],
): Promise<void> {
  const { signal } = options;
  let hasValidRun = false;
  let firstInconclusive: CompletedRun | null = null;
  for (const seed of plan.seeds) {
    signal?.throwIfAborted();
    const run = plan.swarm.draw(seed);
    const invariants = options.invariants ?? (await loadInvariants(run.invariantsFile, getUserDirectory()));
    const test = { workload: plan.workload, invariants, options: run, seed };
    const trace = createEventLogger(run, writeToStderr);
    const result = await runner.run(test, { trace, ...(signal && { signal }) });
    signal?.throwIfAborted();
    const { outcome } = result;
    if (outcome.kind === "crashed" || hasEndedInStorm(outcome) || findFailureCause(outcome) !== null)
      throw await runner.explain(result);
    const { judged } = outcome;
    // Fail at once if a power loss could not be simulated. The module gets no simulated disk with any other
    // seed either.
    if (hasUnsimulatedPowerLoss(judged.run)) throw await runner.explain(result);
    await withSeed(result, () => runner.assertHealthy?.());

    const runWarnings = listWarnings(judged);
    warnings.add(runWarnings, seed);
    if (judged.valid === true) hasValidRun = true;
    else firstInconclusive ??= result;
    // Skip this check if the test has its own checks, because those may expect every operation to fail.
    if (also === undefined && invariants === null)
      await withSeed(result, () => runner.assertMeaningful?.(judged.run));
    if (also !== undefined) await returnToUserDirectory();
    await withSeed(result, () => also?.(toSimulatedRun(seed, judged, runWarnings)));
  }
  // Fail if no run was valid, because then the test has checked nothing. Otherwise, tolerate runs that were
  // inconclusive, or unavailable because of faults.
  if (firstInconclusive !== null && !hasValidRun) throw await runner.explain(firstInconclusive);
}

/** Runs a check, and adds the run's seed to its error. */
async function withSeed(result: CompletedRun, check: () => void | Promise<void>): Promise<void> {
  try {
    await check();
  } catch (error) {
    throw appendSeed(error, result);
  }
}

/** Receives warnings, and the output of `--log-stderr` and similar options. Stdout belongs to the test runner. */
const writeToStderr = (line: string): void => {
  process.stderr.write(`${escapeWorkflowCommands(escapeControls(line))}\n`);
};
