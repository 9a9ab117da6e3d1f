/** Measures the node of an earlier step, for a comparison with it. */

import {
  type Baseline,
  type Metrics,
  readReportedMetrics,
  withVirtualTimeDefaults,
} from "@gossip-glomers/challenges";
import {
  inVirtualTime,
  parseTestArguments,
  type RunResult,
  runAndJudge,
  splitShellWords,
} from "@gossip-glomers/engine";
import { loadServer } from "./load-module.ts";
import type { SimulateRequest } from "./messages.ts";
import { NULL_OBSERVER } from "./observe-node.ts";
import { SOURCE_FILE } from "./stack.ts";

/**
 * Avoids measuring the baseline again after every edit. The result changes only when the options or the seed
 * change.
 */
const metricsCache = new Map<string, Metrics>();

/**
 * Runs the baseline with the request's options and seed. Returns null for an extra test, which has no limits.
 *
 * @param result the request's own run
 */
export async function measureBaseline(request: SimulateRequest, result: RunResult): Promise<Baseline | null> {
  const { baseline, planned, options, seed } = request;
  if (baseline === null || (planned && planned.kind !== "official")) return null;
  const { name, code, isSameProgram } = baseline;
  const metrics = isSameProgram
    ? readReportedMetrics(result.results)
    : await measureCode(code, options, seed);
  return { name, metrics, isSameProgram };
}

async function measureCode(code: string, options: string, seed: number): Promise<Metrics> {
  const cacheKey = JSON.stringify([code, options, seed]);
  const cached = metricsCache.get(cacheKey);
  if (cached !== undefined) return cached;
  const { results } = await runAndJudge({
    options: withVirtualTimeDefaults(
      parseTestArguments([...splitShellWords(options), "--module", SOURCE_FILE]),
    ),
    seed,
    environment: inVirtualTime(loadServer(code, NULL_OBSERVER)),
  });
  const metrics = readReportedMetrics(results);
  metricsCache.set(cacheKey, metrics);
  return metrics;
}
