/** Measures the node of an earlier step, for a limit that is relative to it. */

import {
  type MetricName,
  type Metrics,
  readReportedMetrics,
  withVirtualTimeDefaults,
} from "@gossip-glomers/challenges";
import { inVirtualTime, parseTestArguments, runAndJudge, splitShellWords } from "@gossip-glomers/engine";
import { loadServer } from "./load-module.ts";
import type { SimulateRequest } from "./messages.ts";
import { NULL_OBSERVER } from "./observe-node.ts";
import { SOURCE_FILE } from "./stack.ts";

/**
 * Avoids measuring the baseline again after every edit. The result changes only when the options or the seed
 * change.
 */
const baselineCache = new Map<string, number | undefined>();

/** Uses the request's options and seed. */
export async function measureBaseline(
  { baselineCode, options, seed }: SimulateRequest,
  metric: MetricName,
): Promise<number | undefined> {
  if (baselineCode === null) return undefined;
  const cacheKey = JSON.stringify([baselineCode, options, seed, metric]);
  if (!baselineCache.has(cacheKey)) {
    const { results } = await runAndJudge({
      options: withVirtualTimeDefaults(
        parseTestArguments([...splitShellWords(options), "--module", SOURCE_FILE]),
      ),
      seed,
      environment: inVirtualTime(loadServer(baselineCode, NULL_OBSERVER)),
    });
    const metrics: Metrics = readReportedMetrics(results);
    baselineCache.set(cacheKey, metrics.get(metric) ?? undefined);
  }
  return baselineCache.get(cacheKey);
}
