/** Summarises the latencies of a run's client operations. */
import { okLatenciesMs, quantiles } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";

/** Latencies of successful operations, in milliseconds. */
export interface Latencies {
  readonly median: number;
  readonly p99: number;
  readonly max: number;
}

export function summarizeLatencies(run: Run): Latencies | null {
  const [median, p99, max] = quantiles(okLatenciesMs(run), [0.5, 0.99, 1]);
  return median === undefined || p99 === undefined || max === undefined ? null : { median, p99, max };
}
