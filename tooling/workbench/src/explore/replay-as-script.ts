import { runOfEvents } from "@gossip-glomers/history";
import { type CompletedRun, runCase, type SharedRunConfig } from "../run/run-case.ts";
import { withScript } from "../shrink/changes.ts";
import { extractMessageFaults, extractScript } from "../shrink/extract-script.ts";
import { failureCause } from "../sweep/cause.ts";

/**
 * Reruns a failing schedule as a script, which `glomers test` can replay and the shrinker can reduce. Returns
 * null if the script does not fail: it cannot distinguish two messages sent on one link at the same instant.
 */
export async function replayAsScript(
  found: CompletedRun,
  setup: SharedRunConfig,
): Promise<CompletedRun | null> {
  const { options, seed, outcome } = found;
  const run = runOfEvents(outcome.events);
  const { operations } = extractScript(run, options);
  const faults = extractMessageFaults(run, options.latencyMs);
  const result = await runCase({ options: withScript(options, { faults, operations }), seed }, setup);
  return failureCause(result.outcome) === null ? null : result;
}
