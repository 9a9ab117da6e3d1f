/** Grades a run against the requirements of its challenge. */
import type { Validity } from "@gossip-glomers/checkers";
import { listRequirements, type Part, type Requirement } from "./challenges.ts";
import { formatMetric, type MetricName, type Metrics } from "./metrics.ts";

export interface Grade {
  readonly passed: boolean;
  /** One line for each reason why the run did not pass. */
  readonly shortfalls: readonly string[];
  /** The shortfalls, reworded for beginners. `shortfalls` itself cannot change, because scripts read it. */
  readonly screenShortfalls: readonly string[];
  /** The requirements that were not met. */
  readonly missed: readonly Requirement[];
  /** One line for each requirement that this run cannot decide, with the reason. */
  readonly unjudged: readonly string[];
  /**
   * One line per comparison with another challenge, showing both measurements. A comparison never fails the
   * run.
   */
  readonly comparisons: readonly string[];
  /** The comparisons, reworded for beginners. `comparisons` itself cannot change, because scripts read it. */
  readonly screenComparisons: readonly string[];
}

/** The run of another challenge to compare with. */
export interface Baseline {
  readonly metrics: Metrics;
  /** Where the run comes from, such as `5b of ../kafka`. */
  readonly name: string;
  /**
   * Whether the baseline ran the same code with the same arguments. If so, any difference in metrics is
   * random noise.
   */
  readonly isSameProgram: boolean;
}

/** Returns the run of another challenge, or the reason why there is none to compare with. */
export type LookUpMetrics = (challengeId: string) => Baseline | string;

/**
 * A lookup that never finds a baseline. Used when a part is graded alone, or the other parts are still
 * running.
 */
export const noOtherMetrics: LookUpMetrics = (id) => `part ${id} was not run`;

type Evaluation =
  | { readonly status: "met" }
  | { readonly status: "missed" | "undecided"; readonly text: string; readonly screenText?: string }
  | { readonly status: "compared"; readonly text: string; readonly screenText: string };

/**
 * A run passes if it is valid and no requirement fails. A requirement fails if its metric was not measured,
 * so that a run cannot pass without evidence. If the metric does not apply to this run, the requirement goes
 * into `unjudged` instead.
 */
export function gradeRun(
  part: Part,
  valid: Validity,
  metrics: Metrics,
  lookUpMetrics: LookUpMetrics = noOtherMetrics,
): Grade {
  const screenTextsByShortfall = new Map<string, string>();
  const missed: Requirement[] = [];
  const unjudged = new Set<string>();
  const comparisons: { readonly text: string; readonly screenText: string }[] = [];
  const addShortfall = (text: string, screenText = text) => screenTextsByShortfall.set(text, screenText);
  if (valid !== true) addShortfall(valid === false ? "invalid" : "validity unknown");
  for (const requirement of listRequirements(part)) {
    const evaluation = evaluate(requirement, metrics, lookUpMetrics);
    if (evaluation.status === "undecided") unjudged.add(evaluation.text);
    if (evaluation.status === "compared") comparisons.push(evaluation);
    if (evaluation.status !== "missed") continue;
    addShortfall(evaluation.text, evaluation.screenText);
    missed.push(requirement);
  }
  return {
    passed: screenTextsByShortfall.size === 0,
    shortfalls: [...screenTextsByShortfall.keys()],
    screenShortfalls: [...screenTextsByShortfall.values()],
    missed,
    unjudged: [...unjudged],
    comparisons: comparisons.map(({ text }) => text),
    screenComparisons: comparisons.map(({ screenText }) => screenText),
  };
}

/** Formats a requirement for the table of challenges: `msgs/op < 30`. */
export function formatRequirement(requirement: Requirement): string {
  if ("lessThanPart" in requirement) return requirement.means;
  const { measure, relation, than, means } = requirement;
  return means ?? `${measure} ${relation} ${formatMetric(measure, than)}`;
}

/** @param bound - the fixed limit or, for a comparison, the other part's measured value */
export function isWithinBound(requirement: Requirement, value: number, bound: number): boolean {
  const allowsTie = "than" in requirement && requirement.relation !== "<";
  return allowsTie ? value <= bound : value < bound;
}

function evaluate(requirement: Requirement, metrics: Metrics, lookUpMetrics: LookUpMetrics): Evaluation {
  const { measure } = requirement;
  const label = formatRequirement(requirement);
  const value = metrics.get(measure);
  if (value === undefined) return { status: "missed", text: `${measure} not measured` };
  if (value === null) return { status: "undecided", text: `${label}: did not occur in this run` };

  // A prose label (`means`) omits the metric's name, so put the name before the value.
  const prefix = requirement.means === undefined ? "" : `${measure} `;
  const measured = prefix + formatMetric(measure, value);

  if ("than" in requirement) {
    const bound = requirement.than;
    if (isWithinBound(requirement, value, bound)) return { status: "met" };
    const text = `${label}, not ${measured}`;
    // Omit the beginner-friendly `screenText` if the label is already plain prose.
    if (requirement.means !== undefined) return { status: "missed", text };
    const demand = `${requirement.relation === "<" ? "below" : "at most"} ${formatMetric(measure, bound)}`;
    return { status: "missed", text, screenText: `${describeMeasure(measure, value)} (must be ${demand})` };
  }

  const baseline = lookUpMetrics(requirement.lessThanPart);
  if (typeof baseline === "string") return { status: "undecided", text: `${label}: ${baseline}` };
  const bound = baseline.metrics.get(measure);
  if (bound === undefined || bound === null) {
    return { status: "undecided", text: `${label}: ${baseline.name} has no ${measure}` };
  }
  const verdict = beatsBaseline(value, bound, baseline) ? label : `warning: not ${label}`;
  const comparison = describeBaseline(measure, bound, baseline);
  return {
    status: "compared",
    text: `${verdict}: ${measured} ${comparison}`,
    screenText: `${verdict}: ${describeMeasure(measure, value)}, ${comparison}`,
  };
}

/** Decides a comparison with another part. A node that does not beat its baseline passes with a warning. */
export function beatsBaseline(value: number, bound: number, { isSameProgram }: Baseline): boolean {
  return value < bound && !isSameProgram;
}

/** `against 2.86 in 5b, which ran the same code` */
export function describeBaseline(measure: MetricName, bound: number, baseline: Baseline): string {
  const caveat = baseline.isSameProgram ? ", which ran the same code" : "";
  return `against ${formatMetric(measure, bound)} in ${baseline.name}${caveat}`;
}

/** `1.65 messages per operation`, or `max latency 299 ms` */
export function describeMeasure(measure: MetricName, value: number): string {
  const amount = formatMetric(measure, value);
  return measure === "msgs/op" ? `${amount} messages per operation` : `${measure} ${amount}`;
}
