/** Renders the table of challenges, with or without results: as text, as Markdown and as JSON. */
import {
  type Challenge,
  formatMetric,
  formatRequirement,
  listRequirements,
  type Metrics,
  type Requirement,
} from "@gossip-glomers/engine/data";
import { type ExactRecord, NS_PER_MS } from "@gossip-glomers/history";
import { formatSeconds } from "../format.ts";
import { describeMeasures, requiresAvailability, selectMeasures } from "./describe-measures.ts";
import { escapeControls } from "./escape.ts";
import { renderMarkdownTable } from "./markdown.ts";
import { type CompletedRow, type RowResult, renderResultsSummary } from "./row-result.ts";
import { createStyle, type Palette, type Style } from "./style.ts";
import { renderField, wrapText } from "./text.ts";

const ID_WIDTH = 6;

interface TableOptions {
  readonly columns: number;
  readonly colours: boolean;
}

/** What has become of a part. `changed` means that only an earlier version of the code has passed it. */
export type PartStatus = "passed" | "changed" | "failed" | "not run";

/**
 * Renders each challenge's limits, targets and arguments.
 *
 * @param statuses - those of the user's programs, by the rows' ids
 */
export function renderRows(
  rows: readonly Challenge[],
  options: TableOptions,
  statuses: ReadonlyMap<string, PartStatus> = new Map(),
): string {
  const { columns } = options;
  const lines = rows.flatMap((row) => [
    renderTitle(row) + renderStatusSuffix(statuses.get(row.id), options),
    ...renderRequirements(row, columns),
    renderField("  Test", row.args, columns),
  ]);
  return [...lines, ...renderLegend(rows, columns)].join("\n");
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
export function renderResults(results: readonly RowResult[], { columns, colours }: TableOptions): string {
  const style = createStyle(colours, columns);
  const lines = results.flatMap((result) => renderResult(result, style));
  const rows = results.map(({ row }) => row);
  const hasRequirements = rows.some((row) => listRequirements(row).length > 0);
  return [...lines, ...(hasRequirements ? renderLegend(rows, columns) : [])].join("\n");
}

function renderResult(result: RowResult, { columns, palette }: Style): readonly string[] {
  const title = `${renderTitle(result.row)}: ${formatOutcome(result.outcome, palette)}`;
  if ("reason" in result) {
    // The other lines, such as a stack trace, were printed when the row ended.
    const [firstLine, ...otherLines] = escapeControls(result.reason).split("\n");
    return [`${title}, ${firstLine}${otherLines.length > 0 ? " …" : ""}`];
  }
  return [
    `${title}, ${formatSeconds(result.tookMs * NS_PER_MS)}`,
    ...renderRequirements(result.row, columns),
    ...describeResult(result, describeMeasures, result.screen).map((line, index) =>
      renderField(index === 0 ? "  Result" : "", line, columns),
    ),
  ];
}

function formatOutcome(outcome: RowResult["outcome"], palette: Palette): string {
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

function renderTitle({ id, what }: Challenge): string {
  return id.padEnd(ID_WIDTH) + what;
}

function renderRequirements(row: Challenge, columns: number): readonly string[] {
  const basics = requiresAvailability(row) ? ["correct results", "no failed request"] : ["correct results"];
  const renderList = (label: string, requirements: readonly Requirement[]): string =>
    renderField(label, [...basics, ...requirements.map(describeRequirement)].join(", "), columns);
  const lines = row.limit === null ? [] : [renderList("  To pass", row.limit)];
  if (hasTarget(row)) lines.push(renderList("  Target", row.targets));
  return lines;
}

/** Only this project's own solutions have targets, which are stricter than the official limits. */
function hasTarget(row: Challenge): boolean {
  return row.targets.length > 0;
}

function renderLegend(rows: readonly Challenge[], columns: number): readonly string[] {
  const sentences = [
    "msgs/op: messages among nodes and key-value stores, per request of a client.",
    "latency: time from a value's acknowledgement until every read has it.",
  ];
  if (rows.some(hasTarget)) {
    sentences.push(
      "The target applies only to this project's own solutions. +f is the same run with faults.",
    );
  }
  return wrapText(sentences.join(" "), columns);
}

/** Returns the measurements as the first line, then what was missed or not judged, then the notes. */
function describeResult(
  { row, outcome, judgement, measures }: CompletedRow,
  wordMeasures: typeof describeMeasures,
  { shortfalls, notes }: CompletedRow["screen"],
): readonly string[] {
  const isInconclusive = outcome === "not judged";
  const measured = wordMeasures(row, measures);
  const lines = measured === "" ? [] : [measured];
  for (const shortfall of shortfalls) lines.push(`${isInconclusive ? "?" : "✗"} ${shortfall}`);
  for (const reason of judgement.unjudged) lines.push(`not judged: ${reason}`);
  return [...lines, ...notes];
}

/** Formats the measures under their metrics' names: `msgs/op 1.04, server bytes 40 kB`. */
function formatMeasures(row: Challenge, measures: Metrics): string {
  return selectMeasures(row, measures)
    .map(([name, value]) => `${name} ${formatMetric(name, value)}`)
    .join(", ");
}

function describeLimit(row: Challenge): string {
  return row.limit === null ? "none" : describeRequirements(row, row.limit);
}

function describeRequirements(row: Challenge, requirements: readonly Requirement[]): string {
  const basics = requiresAvailability(row) ? ["valid", "available"] : ["valid"];
  return [...basics, ...requirements.map(describeRequirement)].join(", ");
}

/** "More efficient than 5b" does not say what is measured. */
function describeRequirement(requirement: Requirement): string {
  const label = formatRequirement(requirement);
  return "lessThanRow" in requirement ? `${label} in ${requirement.measure}` : label;
}

/** @param programs - the tested file of each row, by its id */
export function renderResultsMarkdown(
  title: string,
  results: readonly RowResult[],
  programs: Readonly<Record<string, string>>,
): string {
  const header = ["part", "what", "official limit", "our target", "result", "", "time", "program"];
  const rows = results.map((result) => {
    const { row, outcome } = result;
    const challenge = [row.id, row.what, describeLimit(row), describeRequirements(row, row.targets)];
    if ("reason" in result) return [...challenge, result.reason, outcome, "", ""];
    const wording = { shortfalls: result.judgement.shortfalls, notes: result.notes };
    return [
      ...challenge,
      describeResult(result, formatMeasures, wording).join("\n"),
      outcome,
      formatSeconds(result.tookMs * NS_PER_MS),
      programs[row.id] ?? "",
    ];
  });
  return `### ${title}\n\n${renderMarkdownTable(header, rows)}\n\n${renderResultsSummary(results)}\n`;
}

/** Returns what `--json` prints. Users depend on these fields. */
export function resultsToJson(results: readonly RowResult[]): ExactRecord {
  return { rows: results.map(resultToJson), summary: renderResultsSummary(results, "row") };
}

function resultToJson(result: RowResult): ExactRecord {
  const { id, challenge, what, args } = result.row;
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
