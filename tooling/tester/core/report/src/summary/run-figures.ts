/**
 * Computes the figures of a run's summary: counts, latencies, and the limits of its part. The terminal,
 * `--json` and the HTML report only render them.
 *
 * The figures are not part of `RunSummary`, because the tables of runs summarize thousands of runs and show
 * no figures.
 */

import {
  collectRunMetrics,
  type Grade,
  gradeRun,
  lookupNumber,
  type MetricName,
  matchParts,
  type Part,
  readReportedMetrics,
  withoutTargets,
} from "@gossip-glomers/challenges";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { type Latencies, summarizeLatencies } from "@gossip-glomers/engine/stored";
import type { DatumRecord, Operation } from "@gossip-glomers/trace";

export interface RunFigures {
  readonly operations: OperationCounts;
  /** How long clients waited for successful replies, outside the final phase. Null if that is unknown. */
  readonly replyLatencies: Latencies | null;
  /** Undefined if the run's messages were not recorded. */
  readonly clientMessageCount: number | undefined;
  /** Null unless the workload is a broadcast or a set, and the run shows what became of its values. */
  readonly values: ValueCounts | null;
  /** The run's metrics, which `--json` prints as `measures`. */
  readonly measures: ReadonlyMap<MetricName, number>;
  /**
   * `measures`, without the latencies if a value was lost, because they cover only the values that arrived.
   */
  readonly shownMeasures: ReadonlyMap<MetricName, number>;
  readonly parts: readonly GradedPart[];
}

/** Counts the operations that Maelstrom would send. The requests that our final phase adds do not count. */
export interface OperationCounts {
  /** Includes the operations that never completed. */
  readonly total: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** The failures that are declared errors. The model verified them, so they do not reduce availability. */
  readonly declaredErrors: number;
  /** The kafka workload crashes clients on purpose. Maelstrom counts these as operations; we do not. */
  readonly clientCrashes: number;
  /** The indexes in the history of the completions that do not count. */
  readonly uncounted: readonly number[];
}

/**
 * A value is stable if every read after some point contains it, and stale if it became stable only after a
 * delay. The reads may all come from one node, so other nodes may still lack a stable value.
 */
export interface ValueCounts {
  readonly stable: number;
  readonly stale: number;
  readonly lost: number;
}

export interface GradedPart {
  readonly part: Part;
  readonly grade: Grade;
}

type GradedRun = Pick<JudgedRun, "header" | "valid" | "results" | "partId">;

export function summarizeFigures(
  judged: GradedRun & Pick<JudgedRun, "run" | "countServerBytes" | "isAborted">,
): RunFigures {
  const { run, results, isAborted = false } = judged;
  const measures = collectRunMetrics(judged);
  const shownMeasures = new Map(measures);
  if (countLostValues(results) > 0) {
    shownMeasures.delete("median latency");
    shownMeasures.delete("max latency");
  }
  return {
    operations: countOperations(results, run.history),
    replyLatencies: run.isUntimed || isAborted ? null : summarizeLatencies(run),
    clientMessageCount: lookupNumber(results, ["net", "clients", "msg-count"]),
    values: countValues(judged),
    measures,
    shownMeasures,
    parts: isAborted ? [] : gradeParts(judged),
  };
}

/**
 * Grades the run as the official test of its part. If the run records no part, as with `glomers test`, it is
 * graded for every part whose options match, such as both 3d and 3e.
 */
export function gradeParts({ header, valid, results, partId = null }: GradedRun): readonly GradedPart[] {
  const metrics = readReportedMetrics(results);
  return matchParts(header)
    .filter(({ id }) => partId === null || id === partId)
    .map(withoutTargets)
    .map((part) => ({ part, grade: gradeRun(part, valid, metrics) }));
}

export function countOperations(results: DatumRecord, history: readonly Operation[]): OperationCounts {
  const readCount = (...path: string[]): number => lookupNumber(results, ["stats", ...path]) ?? 0;
  const clientCrashes = readCount("by-f", "crash", "info-count");
  const completedCount = readCount("count") - clientCrashes;
  const ok = readCount("ok-count");
  const availableFraction = lookupNumber(results, ["availability", "ok-fraction"]) ?? 0;

  const entries = history.filter(({ process, f }) => process !== "nemesis" && f !== "crash");
  const completions = entries.filter(({ type }) => type !== "invoke");
  const invocationCount = entries.length - completions.length;
  const uncountedCount = Math.max(0, completions.length - completedCount);
  // The uncounted operations are the last final reads, because our final phase runs after Maelstrom's reads.
  const finals = completions.filter(({ final }) => final === true);
  const uncounted = finals.slice(Math.max(0, finals.length - uncountedCount));
  return {
    total: Math.max(completedCount, invocationCount - uncountedCount),
    ok,
    fail: readCount("fail-count"),
    info: readCount("info-count") - clientCrashes,
    declaredErrors: Math.max(0, Math.round(availableFraction * completedCount) - ok),
    clientCrashes,
    uncounted: uncounted.map(({ index }) => index),
  };
}

function countValues({ valid, results }: GradedRun): ValueCounts | null {
  const stable = lookupNumber(results, ["workload", "stable-count"]);
  const lost = countLostValues(results);
  // A real loss makes the run invalid. Otherwise, values count as lost only because the run was cut short.
  if (stable === undefined || (lost > 0 && valid !== false)) return null;
  return { stable, stale: lookupNumber(results, ["workload", "stale-count"]) ?? 0, lost };
}

/** Counts the values of a broadcast or set that the final reads lack. */
export function countLostValues(results: DatumRecord): number {
  return lookupNumber(results, ["workload", "lost-count"]) ?? 0;
}
