/** The latencies of operations, which Maelstrom plots (MAELSTROM.md 17.2). */
import { followCalls, type Run } from "@gossip-glomers/trace";
import type { Verdict } from "../verdict.ts";

/**
 * Always returns a valid verdict. Maelstrom's `perf` checker only reports whether it could draw its plots.
 */
export function checkPerf(): Verdict<null> {
  return {
    valid: true,
    result: { "latency-graph": { "valid?": true }, "rate-graph": { "valid?": true } },
    analysis: null,
  };
}

/** Returns the milliseconds that each successful operation took, except for final ones. */
export function okLatenciesMs(run: Run): readonly number[] {
  const result: number[] = [];
  followCalls(
    run.history,
    (invocation) => invocation,
    ({ type, time }, invocation) => {
      if (type !== "ok" || invocation === undefined || invocation.final === true) return;
      result.push((time - invocation.time) / 1e6);
    },
  );
  return result;
}

/**
 * Computes quantiles as Jepsen does: quantile q of n sorted values is at index min(floor(n · q), n - 1).
 * Quantile 0 is the minimum and quantile 1 is the maximum. The median of two values is the greater value.
 * Returns an empty list if `values` is empty.
 */
export function quantiles(values: readonly number[], points: readonly number[]): readonly number[] {
  const sorted = new Float64Array(values).sort();
  return points.flatMap((q) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * q))] ?? []);
}
