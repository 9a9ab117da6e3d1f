/**
 * Renders the section of a report that shows the code behind a failure. That is the listing of executed lines
 * (`listing.ts`) if they were recorded, or else the lines that sent the story's messages.
 */
import { type Finding, listFailedSetupSteps, type Story } from "@gossip-glomers/diagnostics";
import type { Run, RunCode } from "@gossip-glomers/trace";
import { isAboutValue } from "../code/blame.ts";
import { quoteSource } from "../code/describe-code.ts";
import { type Failure, toFailure } from "../code/failure.ts";
import { describeListedMisuse, findMisuse } from "../code/interference.ts";
import { keepNamedLines } from "../code/named-lines.ts";
import { selectListing } from "../code/select-lines.ts";
import { formatSource, joinWithAnd } from "../format.ts";
import { toSafeLine } from "./escape.ts";
import { nameFiles, renderListing } from "./listing.ts";
import { INDENT, measureCodeWidth, wrapStatement } from "./listing-row.ts";
import type { Style } from "./style.ts";
import { wrapText } from "./text.ts";

const MAX_QUOTED_LINES = 4;

/** Options for the short report, which shortens paths and trims a race or a crash to the lines involved. */
interface ShortReportOptions {
  /** Full paths that are already printed above the listing. */
  readonly givenPaths: readonly string[];
}

/** Renders the section with its heading. Returns one paragraph, or none. */
export function renderCode(
  finding: Finding | undefined,
  code: RunCode | null,
  run: Run,
  style: Style,
  screen: ShortReportOptions | null = null,
): string[] {
  if (finding === undefined || code === null) return [];
  const paragraphs = renderExecutedLines(toFailure(finding, run), code, run, style, screen);
  return paragraphs.length > 0 ? addHeading(paragraphs) : renderSendingLines(finding.story, code, style);
}

/** Like `renderCode`, for a run whose nodes could not be set up. */
export function renderSetupCode(
  code: RunCode | null,
  run: Run,
  style: Style,
  screen: ShortReportOptions | null = null,
): string[] {
  if (code === null) return [];
  const failure = { steps: listFailedSetupSteps(run), topic: {}, isAtNamedLines: true };
  return addHeading(renderExecutedLines(failure, code, run, style, screen));
}

function addHeading(listing: readonly string[]): string[] {
  return listing.map((paragraph) => `What the code did:\n${paragraph}`);
}

/** Renders the listing without a heading. Returns one paragraph, or none. */
export function renderExecutedLines(
  failure: Failure,
  code: RunCode,
  run: Run,
  style: Style,
  screen: ShortReportOptions | null = null,
): string[] {
  const { isAtNamedLines = false } = failure;
  const view = screen === null ? "full-report" : "screen";
  const { excerpts: all, marked } = selectListing(failure, code, run, view);
  if (all.length === 0) return describeUnhandled(failure, code);
  const excerpts = screen !== null && isAtNamedLines ? keepNamedLines(all) : all;
  const names = screen !== null ? nameFiles(excerpts, code) : new Map<string, string>();
  const isBrief = screen !== null && isAboutValue(failure, run);
  const misuse = describeListedMisuse(findMisuse(code.executions, marked), failure, code.executions, run);
  const newPaths = [...names.keys()].filter((path) => !screen?.givenPaths.includes(path));
  const rows = [
    ...renderPaths(newPaths, style),
    ...renderListing(excerpts, { marked, names, isBrief, misuse }, code, run, style),
  ];
  return [rows.join("\n")];
}

function renderPaths(paths: readonly string[], { columns, palette }: Style): string[] {
  if (paths.length === 0) return [];
  const label = paths.length === 1 ? "Full path" : "Full paths";
  const heading = `${label}: ${toSafeLine(joinWithAnd(paths))}`;
  return wrapText(heading, columns - INDENT.length).map((row) => INDENT + palette.dim(row));
}

/**
 * Reports that no handler ran for an unanswered request. Says nothing if no executions were recorded, since
 * the recording may have failed.
 */
function describeUnhandled({ topic }: Failure, { executions }: RunCode): string[] {
  const request = topic.waiting?.request;
  if (request === undefined || executions.length === 0) return [];
  if (executions.some(({ message }) => message === request.id)) return [];
  return [`${INDENT}No handler of ${toSafeLine(request.dest)} was seen to run for message ${request.id}.`];
}

/** Quotes the lines that sent the messages of a story. Returns one paragraph, or none. */
export function renderSendingLines({ steps, phrases }: Story, code: RunCode, { columns }: Style): string[] {
  // Skip races and deadlocks, whose stories already quote their lines.
  if (phrases.quotes?.some(({ repeats }) => repeats === "code")) return [];
  const rows = new Set<string>();
  const rootCauseRows = new Set<string>();
  for (const { source, isRootCause } of steps) {
    const text = source === undefined ? "" : quoteSource(code, source);
    if (source === undefined || text === "") continue;
    const place = `${INDENT}${toSafeLine(formatSource(source))}: `;
    const width = measureCodeWidth(place + INDENT, columns);
    const row = wrapStatement(text, place, width).join("\n");
    rows.add(row);
    if (isRootCause === true) rootCauseRows.add(row);
  }
  // Keep the root cause's rows in preference to others, but print the rows in the story's order.
  const kept = [...new Set([...rootCauseRows, ...rows])].slice(0, MAX_QUOTED_LINES);
  return kept.length === 0 ? [] : [[...rows].filter((row) => kept.includes(row)).join("\n")];
}
