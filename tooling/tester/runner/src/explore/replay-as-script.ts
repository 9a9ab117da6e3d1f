import { runOfEvents } from "@gossip-glomers/trace";
import { runTest } from "../explain/run-and-explain.ts";
import { findFailureCause } from "../run/cause.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { vary } from "../run/test.ts";
import { withScript } from "../shrink/changes.ts";
import { extractMessageFaults, extractScript } from "../shrink/extract-script.ts";

/**
 * Reruns a failing schedule as a script, so that `glomers test` can replay it and the shrinker can reduce it.
 * Returns null if the failure disappears. That can happen because scripts cannot distinguish two messages
 * sent on one link at the same instant.
 */
export async function replayAsScript(found: CompletedRun, signal: AbortSignal): Promise<CompletedRun | null> {
  const { options, outcome } = found;
  const run = runOfEvents(outcome.events);
  const { operations } = extractScript(run, options);
  const faults = extractMessageFaults(run, options.latencyMs);
  const scripted = vary(found, { options: withScript(options, { faults, operations }) });
  const result = await runTest(scripted, { signal });
  return findFailureCause(result.outcome) === null ? null : result;
}
