/** Renders the table of challenges, with or without results: as text, as Markdown and as JSON. */
import {
  formatMetric,
  formatRequirement,
  listRequirements,
  type Metrics,
  type Part,
  type Requirement,
} from "@gossip-glomers/challenges";
import { type ExactRecord, NS_PER_MS } from "@gossip-glomers/trace";
import { formatSeconds } from "../format.ts";
import { describeMeasures, requiresAvailability, selectMeasures } from "./describe-measures.ts";
import { escapeControls } from "./escape.ts";
import { renderMarkdownTable } from "./markdown.ts";
import { type CompletedPart, type PartSummary, renderResultsSummary } from "./part-summary.ts";
import { createStyle, type Palette, type Style } from "./style.ts";
import { renderField, wrapText } from "./text.ts";

const ID_WIDTH = 6;

interface TableOptions {
  readonly columns: number;
  readonly colours: boolean;
}

/** `changed` means that only an earlier version of the code passed the part. */
export type PartStatus = "passed" | "changed" | "failed" | "not run";

/**
 * Renders each challenge's limits, targets and arguments.
 *
 * @param statuses - the user's progress, by part id
 */
export function renderParts(
  parts: readonly Part[],
  options: TableOptions,
  statuses: ReadonlyMap<string, PartStatus> = new Map(),
): string {
  const { columns } = options;
  const lines = parts.flatMap((part) => [
    renderTitle(part) + renderStatusSuffix(statuses.get(part.id), options),
    ...renderRequirements(part, columns),
    renderField("  Test", part.args, columns),
  ]);
  return [...lines, ...renderLegend(parts, columns)].join("\n");
}

/** Returns the end of a part's title, such as `: passed`. A part without a program has no status. */
export function renderStatusSuffix(status: PartStatus | undefined, { colours }: TableOptions): string {
  const { green, red, yellow } = createStyle(colours).palette;
  switch (status) {
    case undefined:
      return "";
    case "passed":
      return `: ${green("passed")}`;
    case "changed":
      return `: ${yellow("changed since its last pass")}`;
    case "failed":
      return `: ${red("failed")}`;
    case "not run":
      return ": not run yet";
  }
}

/** Renders each challenge's limits, targets and results, or the reason why it has no result. */
export function renderResults(results: readonly PartSummary[], { columns, colours }: TableOptions): string {
  const style = createStyle(colours, columns);
  const lines = results.flatMap((result) => renderResult(result, style));
  const parts = results.map(({ part }) => part);
  const hasRequirements = parts.some((part) => listRequirements(part).length > 0);
  return [...lines, ...(hasRequirements ? renderLegend(parts, columns) : [])].join("\n");
}

function renderResult(result: PartSummary, { columns, palette }: Style): readonly string[] {
  const title = `${renderTitle(result.part)}: ${formatOutcome(result.outcome, palette)}`;
  if ("reason" in result) {
    // Show only the first line. The rest, such as a stack trace, was printed when the part ended.
    const [firstLine, ...otherLines] = escapeControls(result.reason).split("\n");
    return [`${title}, ${firstLine}${otherLines.length > 0 ? " …" : ""}`];
  }
  return [
    `${title}, ${formatSeconds(result.tookMs * NS_PER_MS)}`,
    ...renderRequirements(result.part, columns),
    ...describeResult(result, describeMeasures, result.screen).map((line, index) =>
      renderField(index === 0 ? "  Result" : "", line, columns),
    ),
  ];
}

function formatOutcome(outcome: PartSummary["outcome"], palette: Palette): string {
  switch (outcome) {
    case "passed":
      return palette.green("pass");
    case "failed":
      return palette.red("FAIL");
    case "not judged":
      return palette.yellow(outcome);
    case "not run":
      return palette.yellow("no verdict");
    case "not solved":
      return palette.dim("not yet");
  }
}

function renderTitle({ id, what }: Part): string {
  return id.padEnd(ID_WIDTH) + what;
}

function renderRequirements(part: Part, columns: number): readonly string[] {
  const basics = requiresAvailability(part) ? ["correct results", "no failed request"] : ["correct results"];
  const renderList = (label: string, requirements: readonly Requirement[]): string =>
    renderField(label, [...basics, ...requirements.map(describeRequirement)].join(", "), columns);
  const lines = part.limit === null ? [] : [renderList("  To pass", part.limit)];
  if (hasTarget(part)) lines.push(renderList("  Target", part.targets));
  return lines;
}

/** Only this project's own solutions have targets, which are stricter than the official limits. */
function hasTarget(part: Part): boolean {
  return part.targets.length > 0;
}

function renderLegend(parts: readonly Part[], columns: number): readonly string[] {
  const sentences = [
    "msgs/op: messages among nodes and key-value stores, per client request.",
    "latency: time from a value's acknowledgement until every read has it.",
  ];
  if (parts.some(hasTarget)) {
    sentences.push(
      "The target applies only to this project's own solutions. +f is the same run with faults.",
    );
  }
  return wrapText(sentences.join(" "), columns);
}

/** Returns the measurements as the first line, then what was missed or not judged, then the notes. */
function describeResult(
  { part, outcome, judgement, measures }: CompletedPart,
  formatFigures: typeof describeMeasures,
  { shortfalls, notes }: CompletedPart["screen"],
): readonly string[] {
  const isInconclusive = outcome === "not judged";
  const measured = formatFigures(part, measures);
  const lines = measured === "" ? [] : [measured];
  for (const shortfall of shortfalls) lines.push(`${isInconclusive ? "?" : "✗"} ${shortfall}`);
  for (const reason of judgement.unjudged) lines.push(`not judged: ${reason}`);
  return [...lines, ...notes];
}

/** Formats the measures under their metrics' names: `msgs/op 1.04, server bytes 40 kB`. */
function formatMeasures(part: Part, measures: Metrics): string {
  return selectMeasures(part, measures)
    .map(([name, value]) => `${name} ${formatMetric(name, value)}`)
    .join(", ");
}

function describeLimit(part: Part): string {
  return part.limit === null ? "none" : describeRequirements(part, part.limit);
}

function describeRequirements(part: Part, requirements: readonly Requirement[]): string {
  const basics = requiresAvailability(part) ? ["valid", "available"] : ["valid"];
  return [...basics, ...requirements.map(describeRequirement)].join(", ");
}

/** Formats a requirement, adding the metric to a comparison such as "more efficient than 5b". */
function describeRequirement(requirement: Requirement): string {
  const label = formatRequirement(requirement);
  return "lessThanPart" in requirement ? `${label} in ${requirement.measure}` : label;
}

/** @param programs - the tested file, by part id */
export function renderResultsMarkdown(
  title: string,
  results: readonly PartSummary[],
  programs: Readonly<Record<string, string>>,
): string {
  const header = ["part", "what", "official limit", "our target", "result", "", "time", "program"];
  const rows = results.map((result) => {
    const { part, outcome } = result;
    const challenge = [part.id, part.what, describeLimit(part), describeRequirements(part, part.targets)];
    if ("reason" in result) return [...challenge, result.reason, outcome, "", ""];
    const texts = { shortfalls: result.judgement.shortfalls, notes: result.notes };
    return [
      ...challenge,
      describeResult(result, formatMeasures, texts).join("\n"),
      outcome,
      formatSeconds(result.tookMs * NS_PER_MS),
      programs[part.id] ?? "",
    ];
  });
  return `### ${title}\n\n${renderMarkdownTable(header, rows)}\n\n${renderResultsSummary(results)}\n`;
}

/** Returns what `--json` prints. Users depend on these fields. */
export function resultsToJson(results: readonly PartSummary[]): ExactRecord {
  return { rows: results.map(resultToJson), summary: renderResultsSummary(results, "row") };
}

function resultToJson(result: PartSummary): ExactRecord {
  const { id, challenge, what, args } = result.part;
  const common = { id, challenge, what, arguments: args, outcome: result.outcome };
  if ("reason" in result) return { ...common, reason: result.reason };
  const tenthsOfSeconds = Math.round(result.tookMs / 100);
  return {
    ...common,
    measures: Object.fromEntries(result.measures),
    shortfalls: result.judgement.shortfalls,
    unjudged: result.judgement.unjudged,
    notes: result.notes,
    seconds: tenthsOfSeconds / 10,
  };
}
