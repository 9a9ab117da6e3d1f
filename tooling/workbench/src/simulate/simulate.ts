/** `simulate`: a sweep that users call from their own tests, with a module or a `server` function. */

import "../abort-signal-any.ts";
import { hasEndedInStorm } from "@gossip-glomers/engine";
import { escapeControls, escapeWorkflowCommands } from "@gossip-glomers/report/terminal";
import { redirectBuiltins } from "@gossip-glomers/simulator/node";
import { failureCause } from "../run/cause.ts";
import { createEventLogger } from "../run/event-logger.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { loadInvariants } from "../workload/load-invariants.ts";
import type * as api from "./api.ts";
import { appendSeed } from "./failure.ts";
import { createFunctionRunner } from "./function-runner.ts";
import { createModuleRunner, toModuleFile } from "./module-runner.ts";
import { planRuns } from "./plan.ts";
import { toSimulatedRun } from "./simulated-run.ts";

// This must happen on import, before the test loads a server function and its packages.
redirectBuiltins();

export const simulate: typeof api.simulate = async (server, options, also) => {
  const isFunction = typeof server === "function";
  const plan = planRuns(isFunction ? null : toModuleFile(server), options);
  const runner = isFunction ? createFunctionRunner(server) : await createModuleRunner(plan);
  let hasValidRun = false;
  let firstInconclusive: CompletedRun | null = null;
  for (const seed of plan.seeds) {
    const run = plan.swarm.draw(seed);
    const invariants = options.invariants ?? (await loadInvariants(run.invariantsFile, process.cwd()));
    const test = { workload: plan.workload, invariants, options: run, seed };
    const result = await runner.run(test, { trace: createEventLogger(run, writeToStderr) });
    const { outcome } = result;
    if (outcome.kind === "crashed" || hasEndedInStorm(outcome) || failureCause(outcome) !== null)
      throw await runner.explain(result);
    if (outcome.judged.valid === true) hasValidRun = true;
    else firstInconclusive ??= result;
    try {
      runner.assertHealthy?.();
      // A test with checks of its own may expect every operation to fail.
      if (also === undefined && invariants === null) runner.assertMeaningful?.(outcome.judged.run);
      await also?.(toSimulatedRun(seed, outcome.judged.run, outcome.results));
    } catch (error) {
      throw appendSeed(error, result);
    }
  }
  // Fail if no run was valid, because then the test has checked nothing. Otherwise, tolerate runs that were
  // inconclusive, or unavailable because of faults.
  if (firstInconclusive !== null && !hasValidRun) throw await runner.explain(firstInconclusive);
};

/** Receives the output of `--log-stderr` and similar options. Stdout belongs to the test runner. */
const writeToStderr = (line: string): void => {
  process.stderr.write(`${escapeWorkflowCommands(escapeControls(line))}\n`);
};
