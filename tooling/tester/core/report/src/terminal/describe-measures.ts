/** Formats a challenge's measures for the terminal. `--json` and Markdown use the metric names instead. */
import {
  formatMetric,
  listRequirements,
  type MetricName,
  type Metrics,
  type Part,
} from "@gossip-glomers/challenges";

type Measure = readonly [name: MetricName, value: number];

/** Selects the measures to show: network traffic, plus any measure in the part's requirements. */
export function selectMeasures(part: Part, measures: Metrics): readonly Measure[] {
  const names = new Set<MetricName>(["msgs/op"]);
  if (measures.get("server bytes") !== 0) names.add("server bytes");
  for (const { measure } of listRequirements(part)) names.add(measure);
  if (requiresAvailability(part)) names.add("availability");
  const selected: Measure[] = [];
  for (const name of names) {
    const value = measures.get(name) ?? null;
    if (value !== null) selected.push([name, value]);
  }
  return selected;
}

export function requiresAvailability(part: Part): boolean {
  return part.args.includes("--availability");
}

/** `1.65 messages per operation, 900 kB total, max latency 299 ms` */
export function describeMeasures(part: Part, measures: Metrics): string {
  return selectMeasures(part, measures).filter(isWorthShowing).map(describeMeasure).join(", ");
}

/** Hides message counts of zero, which are uninformative when nodes need not communicate. */
function isWorthShowing([name, value]: Measure): boolean {
  const countsMessages = name === "msgs/op" || name === "server messages";
  return !countsMessages || value !== 0;
}

function describeMeasure([name, value]: Measure): string {
  const amount = formatMetric(name, value);
  switch (name) {
    case "msgs/op":
      return `${amount} messages per operation`;
    case "server messages":
      return `${amount} messages among nodes and stores`;
    case "server bytes":
      // Like the message count, this total includes traffic to and from services.
      return `${formatMetric(name, value, 2)} total`;
    case "availability":
      // Round down, so that a few failures never show as 100 %.
      return `${Math.floor(value * 10_000) / 100} % of requests succeeded`;
    case "median latency":
    case "max latency":
      return `${name} ${amount}`;
    case "max side latency":
      return `max latency ${amount} within a side of a partition`;
    case "worst lag":
      return `max poll lag ${amount}`;
    case "failed sends while cut":
      return `${amount} sends failed during partitions`;
    case "unstored adds":
      return `${amount} adds acknowledged before they were stored`;
    case "anomalies vs. causal":
      return `${amount} violations of causal consistency`;
  }
}
