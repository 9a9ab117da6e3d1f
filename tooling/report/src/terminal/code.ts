/** Renders the code behind a story: the lines that its handlers executed, or else those that sent its messages. */
import { listFailedSetupSteps, type Story, type StoryStep } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, Run, RunCode } from "@gossip-glomers/history";
import { describeExecution, describeFact, listLineNotes, quoteSource } from "../code/describe-code.ts";
import { type Excerpt, listStatements, rankDispensable, selectExcerpts } from "../code/select-lines.ts";
import { formatSource, truncate } from "../format.ts";
import { escapeControls } from "./escape.ts";
import type { Style } from "./style.ts";
import { wrapText } from "./text.ts";

const INDENT = "  ";
const GAP = "  ";
/** Precedes a line that did not run right after the one above it, such as one of a later pass of a loop. */
const SKIP_MARKER = "⋮ ";
const NOTE_PREFIX = "// ";
const MAX_NOTE_LENGTH = 130;
const MAX_QUOTED_LINES = 4;

/** Code and values keep this many columns, however long the path is. */
const MIN_CODE_COLUMNS = 60;

/** Returns one paragraph, or none. */
export function renderCode(story: Story | undefined, code: RunCode | null, run: Run, style: Style): string[] {
  if (story === undefined || code === null) return [];
  const listing = renderExecutedLines(story.steps, code, run, style);
  return listing.length > 0 ? addHeading(listing) : renderSendingLines(story, code, style);
}

/** Like `renderCode`, for a run whose nodes could not be set up. */
export function renderSetupCode(code: RunCode | null, run: Run, style: Style, maxRows?: number): string[] {
  return code === null
    ? []
    : addHeading(renderExecutedLines(listFailedSetupSteps(run), code, run, style, maxRows));
}

function addHeading(listing: readonly string[]): string[] {
  return listing.map((paragraph) => `What the code did:\n${paragraph}`);
}

/**
 * Returns one paragraph, or none.
 *
 * @param maxRows - is exceeded only for lines that the story names, or that have a fact
 */
export function renderExecutedLines(
  steps: readonly StoryStep[],
  code: RunCode,
  run: Run,
  style: Style,
  maxRows: number = Number.POSITIVE_INFINITY,
): string[] {
  const excerpts = selectExcerpts(steps, code.executions, run);
  if (excerpts.length === 0) return [];
  const shown = new Set(excerpts.flatMap(({ lines }) => lines));
  const placeWidth = Math.max(...[...shown].map((line) => clean(formatSource(line)).length));
  const layout = { code, run, style, placeWidth };
  let rows = renderListing(excerpts, shown, layout);
  for (const line of rankDispensable(excerpts, code)) {
    if (rows.length <= maxRows) break;
    shown.delete(line);
    rows = renderListing(excerpts, shown, layout);
  }
  return [rows.join("\n")];
}

interface Layout {
  readonly code: RunCode;
  readonly run: Run;
  readonly style: Style;
  readonly placeWidth: number;
}

function renderListing(
  excerpts: readonly Excerpt[],
  shown: ReadonlySet<ExecutedLine>,
  layout: Layout,
): string[] {
  const { columns, palette } = layout.style;
  const rows: string[] = [];
  for (const { execution, lines } of excerpts) {
    const title = truncate(clean(describeExecution(execution, layout.run)), columns - INDENT.length);
    rows.push(INDENT + palette.bold(title));
    const statements = listStatements(execution);
    for (const line of lines.filter((each) => shown.has(each))) {
      const previous = statements[statements.indexOf(line) - 1];
      const skips = previous !== undefined && !shown.has(previous);
      rows.push(...renderLine(line, skips ? SKIP_MARKER : INDENT, execution.node, layout));
    }
  }
  return rows;
}

/** The notes stand beside the code if they fit, and otherwise beneath it. */
function renderLine(line: ExecutedLine, marker: string, node: string, layout: Layout): string[] {
  const { code, run, style, placeWidth } = layout;
  const { columns, palette } = style;
  const place = INDENT + marker + clean(formatSource(line)).padEnd(placeWidth) + GAP;
  const margin = " ".repeat(place.length) + INDENT;
  const width = Math.max(columns - margin.length, MIN_CODE_COLUMNS);
  const text = truncate(clean(quoteSource(code, line)), width);
  const notes = clean(listLineNotes(line, node, run).join(", "));

  const rows = [place + text];
  if (notes !== "" && text.length + NOTE_PREFIX.length + notes.length <= width) {
    rows[0] += GAP + palette.dim(NOTE_PREFIX + notes);
  } else if (notes !== "") {
    const noteRows = wrapText(NOTE_PREFIX + truncate(notes, MAX_NOTE_LENGTH), width);
    rows.push(...noteRows.map((row) => margin + palette.dim(row)));
  }
  for (const fact of line.facts) {
    const factRows = wrapText(`▲ ${clean(describeFact(fact))}`, width);
    rows.push(...factRows.map((row) => margin + palette.red(row)));
  }
  return rows;
}

/** Quotes the lines that sent the messages of a story. Returns one paragraph, or none. */
export function renderSendingLines(
  { steps, phrases }: Story,
  code: RunCode,
  { columns }: Style,
  maxRows: number = MAX_QUOTED_LINES,
): string[] {
  // The story of a race or a deadlock quotes its own lines.
  if (phrases.quotes?.some(({ repeats }) => repeats === "code")) return [];
  const rows = new Set<string>();
  const guiltyRows = new Set<string>();
  for (const { source, isGuilty } of steps) {
    const text = source === undefined ? "" : quoteSource(code, source);
    if (source === undefined || text === "") continue;
    const quote = truncate(clean(text), Math.max(columns - formatSource(source).length, MIN_CODE_COLUMNS));
    const row = `${INDENT}${clean(formatSource(source))}: ${quote}`;
    rows.add(row);
    if (isGuilty === true) guiltyRows.add(row);
  }
  const room = Math.max(Math.min(maxRows, MAX_QUOTED_LINES), 0);
  const kept = [...new Set([...guiltyRows, ...rows])].slice(0, room);
  return kept.length === 0 ? [] : [[...rows].filter((row) => kept.includes(row)).join("\n")];
}

/** Keeps the author's text on one line, and from acting on the terminal. */
function clean(text: string): string {
  return escapeControls(text.replace(/\s+/g, " "));
}
