/** Recognises a run that has the options of an official challenge, so that reports can show its limits. */

import type { TestOptions } from "@gossip-glomers/engine/data";
import {
  buildTraceHeader,
  DEFAULT_PREEMPT_MS,
  findOfficialTest,
  hasDistortedMetrics,
  withDefaultLatency,
} from "@gossip-glomers/engine/data";
import type { TraceHeader } from "@gossip-glomers/trace";
import { limitsLatency, PARTS, type Part } from "./challenges.ts";

/**
 * Returns the parts whose official test has exactly this run's options. There can be several: 3d and 3e share
 * their options.
 */
export function matchParts(header: TraceHeader): readonly Part[] {
  const officialArgs = findOfficialTest(header);
  const isDistorted = hasDistortedMetrics(header);
  return PARTS.filter(
    ({ args, limit }) => args === officialArgs && limit !== null && !(isDistorted && limit.length > 0),
  );
}

/** Sets the default latency, and turns on `--jitter` if the run's latencies will be compared with limits. */
export function withVirtualTimeDefaults(given: TestOptions): TestOptions {
  const options = withDefaultLatency(given);
  if (options.jitter !== null) return options;
  const jittered = { ...options, jitter: true };
  return matchParts(buildTraceHeader(jittered, 0)).some(limitsLatency) ? jittered : options;
}

/**
 * Sets the default `--preempt` for a Go program: a short pause, or none if official performance limits apply
 * to the run.
 */
export function withDefaultPreemption(options: TestOptions): TestOptions {
  if (options.preemptMs !== null) return options;
  const hasLimits = matchParts(buildTraceHeader(options, 0)).some(({ limit }) => limit?.length !== 0);
  return { ...options, preemptMs: hasLimits ? 0 : DEFAULT_PREEMPT_MS };
}
