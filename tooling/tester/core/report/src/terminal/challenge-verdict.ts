/**
 * Renders whether a run passes the challenges that match its settings. A valid run can still fail a challenge
 * by sending too many messages or by being too slow.
 */

import {
  type CloseFigure,
  describeMeasure,
  findCloseFigures,
  findNarrowPass,
  findWaitBehindMisses,
  formatMetric,
  type Grade,
  type MetricName,
  type Metrics,
  type NarrowPass,
  type Part,
  type ReportedMetrics,
  readReportedMetrics,
  type Verdict,
} from "@gossip-glomers/challenges";
import type { Validity } from "@gossip-glomers/checkers";
import { explainLatency, explainMessageCost, type Phrase, render } from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { NS_PER_MS, type Run } from "@gossip-glomers/trace";
import { capitalize } from "../format.ts";
import { describeMessage } from "../result/describe-message.ts";
import type { ResultFinding } from "../result/result.ts";
import type { MeasuredRun } from "../summary/overload.ts";
import { gradeParts } from "../summary/run-figures.ts";
import { quoteSentence } from "./escape.ts";
import type { Palette } from "./style.ts";

export interface PartVerdict {
  /** One line per challenge, followed by the reasons why limits were missed. */
  readonly lines: readonly string[];
  /** Whether the run is valid but missed a limit. */
  readonly missedLimit: boolean;
}

export function renderPartVerdict(
  measured: MeasuredRun & Pick<JudgedRun, "partId">,
  palette: Palette,
): PartVerdict {
  const { header, results, valid, run } = measured;
  const metrics = readReportedMetrics(results);
  const missed: Grade["missed"][number][] = [];
  const lines: string[] = [];
  const warn = (text: string) => lines.push(`${palette.yellow("warning:")} ${text}`);
  const isEstimate = valid === true && header.clock === "virtual";
  for (const { part, grade } of gradeParts(measured)) {
    missed.push(...grade.missed);
    const mayBeDueToLoad =
      valid === true && findWaitBehindMisses(run.machineLoad, grade.missed, metrics) !== null;
    const caveat = mayBeDueToLoad ? ", perhaps because this machine was busy" : "";
    const colour = grade.passed ? palette.green : palette.red;
    const outcome = colour(`${part.id}: ${describeOutcome(valid, grade)}${caveat}.`);
    lines.push([outcome, ...describeLimits(part, grade, metrics)].join(" "));
    const warnings = describeCloseVerdict({
      narrowPass: grade.passed ? findNarrowPass(part, metrics) : null,
      closeFigures: isEstimate ? findCloseFigures(part, metrics) : [],
    });
    for (const { headline, cause } of warnings) warn(`${headline} ${cause}`);
  }
  const missedLimit = valid === true && missed.length > 0;
  if (missedLimit) lines.push(...explainMissedLimits(run, header.nodes, missed));
  return { lines, missedLimit };
}

function describeOutcome(valid: Validity, { passed, unjudged }: Grade): string {
  if (valid === "unknown") return "no verdict";
  if (!passed) return "not met";
  return unjudged.length > 0 ? "valid" : "met";
}

/**
 * For a pass, returns one sentence comparing the results with all limits. For a failure, returns one sentence
 * per missed limit.
 */
function describeLimits(part: Part, grade: Grade, metrics: ReportedMetrics): readonly string[] {
  const values = new Map<MetricName, number>(metrics);
  if (!grade.passed) return describeMissedLimits(grade, values);
  const comparisons: string[] = [];
  for (const limit of part.limit ?? []) {
    const value = values.get(limit.measure);
    if (value === undefined) continue;
    const bound =
      "than" in limit
        ? ` (limit ${formatMetric(limit.measure, limit.than)})`
        : `; this must be less than in your run of ${limit.lessThanPart}`;
    comparisons.push(describeMeasure(limit.measure, value) + bound);
  }
  return comparisons.length === 0 ? [] : [`${comparisons.join(", ")}.`];
}

/**
 * Returns a sentence for each limit that a measure has missed: `57 messages per operation; the limit is 30.`
 */
export function describeMissedLimits({ missed }: Pick<Grade, "missed">, metrics: Metrics): readonly string[] {
  return missed.flatMap((limit) => {
    const value = metrics.get(limit.measure) ?? null;
    if (value === null || !("than" in limit)) return [];
    const bound = formatMetric(limit.measure, limit.than);
    // "30; the limit is 30" would read like a pass.
    const isAtBound = formatMetric(limit.measure, value) === bound;
    const demand = isAtBound ? `this must be less than ${bound}` : `the limit is ${bound}`;
    return `${capitalize(describeMeasure(limit.measure, value))}; ${demand}.`;
  });
}

/** Returns the warnings that Maelstrom may give the other verdict. There are none if the verdict is clear. */
export function describeCloseVerdict({
  narrowPass,
  closeFigures,
}: Pick<Verdict, "narrowPass" | "closeFigures">): readonly ResultFinding[] {
  const warnings = [describeNarrowPass(narrowPass), describeCloseFigures(closeFigures)];
  return warnings.filter((warning) => warning !== null);
}

function describeCloseFigures(figures: readonly CloseFigure[]): ResultFinding | null {
  if (figures.length === 0) return null;
  const sentences = figures.map(
    ({ measure, value, limit, errorPercent }) =>
      `${capitalize(describeMeasure(measure, value))} is within ${errorPercent} % of the limit of ${formatMetric(measure, limit)}.`,
  );
  const cause = "Timing can change a figure by that much, so Maelstrom may decide otherwise.";
  return { ...describeMessage("close-to-limit", sentences.join(" ")), severity: "warning", cause };
}

/** Returns the warning for a pass that is close to the limit on messages, or null. */
export function describeNarrowPass(pass: NarrowPass | null): ResultFinding | null {
  if (pass === null) return null;
  const headline = `${describeMeasure("msgs/op", pass.messagesPerOp)} are close to the limit of ${pass.limit}.`;
  const projected = formatMetric("msgs/op", pass.projectedMessagesPerOp, 3);
  const cause =
    `On some machines, Maelstrom's clients send fewer requests. If they sent ${pass.fewerOperationsPercent} % fewer ` +
    `and your nodes still sent as many messages, that would be ${projected} per operation.`;
  return { ...describeMessage("narrow-pass", headline), severity: "warning", cause };
}

/** Explains why a broadcast missed these limits, as far as its messages show. */
export function explainMissedLimits(
  run: Run,
  nodes: readonly string[],
  missedLimits: Grade["missed"],
): readonly string[] {
  const missed = new Set(missedLimits.map(({ measure }) => measure));
  const limit = missedLimits.find(({ measure }) => measure === "max latency");
  const maxLatency = limit !== undefined && "than" in limit ? limit.than * NS_PER_MS : undefined;
  const reasons: (readonly Phrase[])[] = [];
  if (missed.has("msgs/op")) reasons.push(explainMessageCost(run, nodes));
  if (missed.has("median latency")) reasons.push(explainLatency(run, nodes, "typical", maxLatency));
  else if (missed.has("max latency")) reasons.push(explainLatency(run, nodes, "slowest", maxLatency));
  return reasons.filter((phrases) => phrases.length > 0).map((phrases) => quoteSentence(render(phrases)));
}
