/**
 * Renders the results of this project's solutions with one line for each part. The columns have fixed widths,
 * so that a line can be printed as soon as its part ends.
 */
import { formatMetric, limitsLatency, type Metrics, PARTS, type Part } from "@gossip-glomers/challenges";
import { wrapText } from "./text.ts";

const GAP = "   ";
const ID_WIDTH = 6;
const TASK_WIDTH = Math.max(...PARTS.map(({ what }) => what.length));
const TIME_WIDTH = "100.0 s".length;
const MESSAGES_HEADING = "Messages per operation";
const LATENCY_HEADING = "Max latency";

/**
 * Latency is shown only for parts that limit it. Under partitions, it would mostly measure their duration.
 */
export function renderOverviewHeading(parts: readonly Part[]): string {
  const figures = parts.some(limitsLatency) ? [MESSAGES_HEADING, LATENCY_HEADING] : [MESSAGES_HEADING];
  return renderOverviewLine(" ", { id: "Part", what: "Task" }, "Took", figures.join(GAP));
}

/** @param result - the part's figures, or why it has not passed */
export function renderOverviewLine(
  mark: string,
  { id, what }: Pick<Part, "id" | "what">,
  time: string,
  result: string,
): string {
  return `${mark} ${id.padEnd(ID_WIDTH)}${what.padEnd(TASK_WIDTH)}${time.padStart(TIME_WIDTH)}${GAP}${result}`;
}

export function renderOverviewFigures(part: Part, measures: Metrics): string {
  const messages = measures.get("msgs/op") ?? null;
  const latency = limitsLatency(part) ? (measures.get("max latency") ?? null) : null;
  const cells = [
    (messages?.toFixed(2) ?? "").padStart(MESSAGES_HEADING.length),
    (latency === null ? "" : formatMetric("max latency", latency)).padStart(LATENCY_HEADING.length),
  ];
  return cells.join(GAP).trimEnd();
}

/** Renders a legend for the terms that appear in these parts' rows. */
export function renderOverviewLegend(parts: readonly Part[], columns: number): string {
  const sentences = [
    "An operation is one client request.",
    "Messages per operation (msgs/op) counts messages among nodes and key-value stores.",
  ];
  if (parts.some(limitsLatency)) sentences.push("Latency is the time until every node returns a new value.");
  if (parts.some(({ what }) => what.includes("partitions")))
    sentences.push("A partition splits the network.");
  if (parts.some(({ limit }) => limit === null))
    sentences.push("+f marks our own variant of a part, with faults.");
  sentences.push("--verbose shows the limits that each part must meet.");
  return wrapText(sentences.join(" "), columns).join("\n");
}
