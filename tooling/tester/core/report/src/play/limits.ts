/** The official limits of each step, in the lessons' words. `evaluate-limits.ts` measures them. */
import { formatMetric, type MetricName, PARTS, type Requirement } from "@gossip-glomers/challenges";
import type { LimitResult } from "./response.ts";

interface LimitWording {
  readonly describeLimit: (bound: string) => string;
  readonly describeValue: (value: string) => string;
}

/**
 * The text that a lesson shows for each limit and its measured value.
 *
 * Maelstrom's "stable latency" ends at the last read that missed a value. That read can be well before or
 * after the value reached the last node. Elsewhere in the playground, plain "latency" means the network's
 * delay.
 */
export const LIMIT_WORDING: { readonly [Metric in MetricName]?: LimitWording } = {
  "msgs/op": {
    describeLimit: (bound) => `under ${bound} messages between nodes per operation (client request)`,
    describeValue: (value) => `${value} messages per operation`,
  },
  "median latency": {
    describeLimit: (bound) => `median latency under ${bound} (until a value is in every read)`,
    describeValue: (value) => `Median latency is ${value}`,
  },
  "max latency": {
    describeLimit: (bound) => `maximum latency under ${bound}`,
    describeValue: (value) => `Maximum latency is ${value}`,
  },
};

export function getOfficialLimits(challengeId: string | null): readonly Requirement[] {
  return PARTS.find(({ id }) => id === challengeId)?.limit ?? [];
}

export type Comparison = Extract<Requirement, { lessThanPart: string }>;

/** A comparison with another step is only a goal, because it never fails a part. */
export function createUnmeasuredComparison({ measure, means }: Comparison): LimitResult {
  const text = `${means}, in messages per operation (client request)`;
  return { metric: measure, text, isGoal: true, value: null, violation: null, cause: "" };
}

/** Lists the limits to show before the first run. */
export function listUnmeasuredLimits(challengeId: string): readonly LimitResult[] {
  const limits: LimitResult[] = [];
  for (const requirement of getOfficialLimits(challengeId)) {
    if ("lessThanPart" in requirement) {
      limits.push(createUnmeasuredComparison(requirement));
      continue;
    }
    const metric = requirement.measure;
    const wording = LIMIT_WORDING[metric];
    if (wording === undefined) continue;
    const text = wording.describeLimit(formatMetric(metric, requirement.than));
    limits.push({ metric, text, value: null, violation: null, cause: "" });
  }
  return limits;
}
