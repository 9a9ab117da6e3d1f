/** Compares a run with the official limits of its challenge. */

import {
  type Baseline,
  beatsBaseline,
  describeBaseline,
  describeMeasure,
  formatMetric,
  isWithinBound,
  type MetricName,
  type Metrics,
  readReportedMetrics,
} from "@gossip-glomers/challenges";
import { explainLatency, explainMessageCost, type RenderOptions, render } from "@gossip-glomers/diagnostics";
import { type RunResult, splitShellWords } from "@gossip-glomers/engine";
import type { Run } from "@gossip-glomers/trace";
import { type Comparison, createUnmeasuredComparison, getOfficialLimits, LIMIT_WORDING } from "./limits.ts";
import type { LimitResult } from "./response.ts";

interface LimitContext {
  /** The challenge whose limits apply, such as `3d`. */
  readonly challengeId: string | null;
  /** The run's arguments of `glomers test`. */
  readonly options: string;
  readonly wording?: RenderOptions;
  /** Runs an earlier step's solution. Without this function, the comparison with that step is skipped. */
  readonly measureBaseline?: () => Promise<Baseline | null>;
}

export async function evaluateLimits(
  context: LimitContext,
  result: RunResult,
): Promise<readonly LimitResult[]> {
  const metrics: Metrics = readReportedMetrics(result.results);
  // Skip invalid runs, because a lost value has no latency. Skip runs with scripted faults (`--at`), because
  // the limits are meant for a network without partitions.
  const limitsApply = result.valid === true && !splitShellWords(context.options).includes("--at");
  const limits: LimitResult[] = [];
  for (const requirement of getOfficialLimits(context.challengeId)) {
    const metric = requirement.measure;
    const value = metrics.get(metric);
    if ("lessThanPart" in requirement) {
      if (context.measureBaseline === undefined) continue;
      const baseline = limitsApply ? await context.measureBaseline() : null;
      limits.push(evaluateComparison(requirement, value ?? null, baseline));
      continue;
    }
    const wording = LIMIT_WORDING[metric];
    if (value == null || wording === undefined) continue;

    const bound = requirement.than;
    const digits = chooseDigits(metric, value, bound);
    const boundText = formatMetric(metric, bound, digits);
    const valueText = formatMetric(metric, value, digits);
    const isViolated = limitsApply && !isWithinBound(requirement, value, bound);
    // A tie fails, but "30; the limit is 30" would sound like a pass.
    const rule = value === bound ? `you need less than ${boundText}` : `the limit is ${boundText}`;
    limits.push({
      metric,
      text: wording.describeLimit(boundText),
      value: limitsApply ? valueText : null,
      violation: isViolated ? `${wording.describeValue(valueText)}; ${rule}.` : null,
      cause: isViolated ? explainViolation(metric, result, context) : "",
    });
  }
  return limits;
}

/**
 * Returns the same number of significant digits as the run's summary uses. Adds digits if rounding would make
 * `value` and `bound` look equal.
 */
function chooseDigits(metric: MetricName, value: number, bound: number): number {
  const digits = metric === "msgs/op" ? 3 : 4;
  const lookEqual = formatMetric(metric, value, digits) === formatMetric(metric, bound, digits);
  return lookEqual && value !== bound ? 9 : digits;
}

function evaluateComparison(
  comparison: Comparison,
  value: number | null,
  baseline: Baseline | null,
): LimitResult {
  const { measure, means } = comparison;
  const unmeasured = createUnmeasuredComparison(comparison);
  const bound = baseline?.metrics.get(measure);
  if (value === null || baseline === null || bound == null) return unmeasured;
  const digits = chooseDigits(measure, value, bound);
  const measured = {
    ...unmeasured,
    value: `${formatMetric(measure, value, digits)} against ${formatMetric(measure, bound, digits)}`,
  };
  if (beatsBaseline(value, bound, baseline)) return measured;
  const figures = `${describeMeasure(measure, value)}, ${describeBaseline(measure, bound, baseline)}`;
  return { ...measured, violation: `This node is not ${means}: ${figures}.` };
}

/** Only broadcast runs can be analysed, by following their values from node to node. */
function explainViolation(metric: MetricName, { run, header }: RunResult, { wording }: LimitContext): string {
  if (header.workload !== "broadcast") return "";
  if (metric === "median latency") return render(explainLatency(run, header.nodes, "typical"), wording);
  if (metric === "max latency") return render(explainLatency(run, header.nodes, "slowest"), wording);
  const cost = explainMessageCost(run, header.nodes);
  return cost.length === 0 ? "" : `${describeBroadcastShare(run)} ${render(cost, wording)}`;
}

/**
 * Says how many operations were broadcasts. The rest are reads, which cost no messages. This explains to the
 * user why the cost per value differs from the cost per operation.
 */
function describeBroadcastShare({ history }: Run): string {
  const requests = history.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  const broadcasts = requests.filter(({ f }) => f === "broadcast");
  return `${broadcasts.length} of the ${requests.length} operations added a value.`;
}
