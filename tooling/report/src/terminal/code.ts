/** Renders the code behind a story: the lines that its handlers executed, or else those that sent its messages. */
import { findSubject, listFailedSetupSteps, type Story } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, Run, RunCode } from "@gossip-glomers/history";
import {
  describeExecution,
  describeFact,
  INCOMPLETE_NOTE,
  listMessageNotes,
  listValueNotes,
  quoteSource,
  usesMessageId,
} from "../code/describe-code.ts";
import { hasFact, isStore, listStatements } from "../code/lines.ts";
import { rankCuts } from "../code/rank-lines.ts";
import { type Excerpt, type Failure, selectExcerpts } from "../code/select-lines.ts";
import { formatSource, truncate } from "../format.ts";
import { escapeControls } from "./escape.ts";
import type { Style } from "./style.ts";
import { wrapText } from "./text.ts";

const INDENT = "  ";
const GAP = "  ";
/** Precedes a line that did not run right after the one above it, such as one of a later pass of a loop. */
const SKIP_MARKER = "⋮ ";
const SKIP_LEGEND = "  (⋮ marks skipped lines)";
export const OTHER_PASS_NOTE = "perhaps for another call";
const NOTE_SEPARATOR = ", ";
/** A note that is cut shorter than this would say nothing. */
const MIN_NOTE_LENGTH = 32;
/** No row has room for more, and a loop on one line may send thousands. */
const MAX_MESSAGE_NOTES = 8;
const MAX_QUOTED_LINES = 4;

/** Code and values keep this many columns, however long the path is. */
const MIN_CODE_COLUMNS = 60;

/** Notes are written as comments. In Python, `//` is a division. */
const SLASH_COMMENTS = { notePrefix: "// ", trailingComment: /\s+\/\/[^"'`]*$/ };
const HASH_COMMENTS = { notePrefix: "# ", trailingComment: /\s+#[^"']*$/ };

/** Returns one paragraph, or none. */
export function renderCode(story: Story | undefined, code: RunCode | null, run: Run, style: Style): string[] {
  if (story === undefined || code === null) return [];
  const listing = renderExecutedLines(toFailure(story, run), code, run, style);
  return listing.length > 0 ? addHeading(listing) : renderSendingLines(story, code, style);
}

/** Like `renderCode`, for a run whose nodes could not be set up. */
export function renderSetupCode(code: RunCode | null, run: Run, style: Style, maxRows?: number): string[] {
  return code === null
    ? []
    : addHeading(
        renderExecutedLines({ steps: listFailedSetupSteps(run), subject: {} }, code, run, style, maxRows),
      );
}

export function toFailure({ steps, phrases }: Story, run: Run): Failure {
  return { steps, subject: findSubject(run, phrases.headline, steps) };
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
  failure: Failure,
  code: RunCode,
  run: Run,
  style: Style,
  maxRows: number = Number.POSITIVE_INFINITY,
): string[] {
  const excerpts = selectExcerpts(failure, code.executions, run);
  if (excerpts.length === 0) return describeUnhandled(failure, code);
  const shown = new Set(excerpts.flatMap(({ lines }) => lines));
  const compact = new Set<ExecutedLine>();
  const layout = { code, run, style, shown, compact };
  let rows = renderListing(excerpts, layout);
  for (const { line, part } of rankCuts(excerpts, code, run, failure.subject)) {
    if (rows.length <= maxRows) break;
    if (part === "line") shown.delete(line);
    else compact.add(line);
    rows = renderListing(excerpts, layout);
  }
  return [rows.join("\n")];
}

/** Without any execution, the recording may have failed, and shows nothing. */
function describeUnhandled({ subject }: Failure, { executions }: RunCode): string[] {
  const request = subject.waiting?.request;
  if (request === undefined || executions.length === 0) return [];
  if (executions.some(({ message }) => message === request.id)) return [];
  return [`${INDENT}No handler of ${clean(request.dest)} was seen to run for message ${request.id}.`];
}

interface Notes {
  readonly messages: readonly string[];
  readonly values: readonly string[];
}

const NO_NOTES: Notes = { messages: [], values: [] };

interface Layout {
  readonly code: RunCode;
  readonly run: Run;
  readonly style: Style;
  readonly shown: ReadonlySet<ExecutedLine>;
  /** The lines that have no row for notes beneath them. */
  readonly compact: ReadonlySet<ExecutedLine>;
}

function renderListing(excerpts: readonly Excerpt[], layout: Layout): string[] {
  const { code, run, shown } = layout;
  const { columns, palette } = layout.style;
  const placeWidth = Math.max(...[...shown].map((line) => clean(formatSource(line)).length));
  const rows: string[] = [];
  let needsLegend = layout.style.omitsLegends !== true;
  for (const { execution, lines, ambiguousLines, concurrentLines } of excerpts) {
    const listed = lines.filter((line) => shown.has(line));
    if (listed.length === 0) continue;
    const showsMessageId = listed.some((line) => usesMessageId(code, line));
    const description = describeExecution(execution, run, { showsMessageId });
    const title = truncate(clean(description), columns - INDENT.length);
    const titleIndex = rows.length;
    const hasRoomForLegend = (INDENT + title + SKIP_LEGEND).length <= columns;
    rows.push(INDENT + palette.bold(title));
    const statements = listStatements(execution);
    let valuesAbove: readonly string[] = [];
    for (const line of listed) {
      const earlier = statements.slice(0, statements.indexOf(line));
      const previous = earlier.findLast(({ thread }) => thread === line.thread) ?? earlier.at(-1);
      const marker = previous !== undefined && !shown.has(previous) ? SKIP_MARKER : INDENT;
      if (marker === SKIP_MARKER && hasRoomForLegend && needsLegend) {
        rows[titleIndex] += palette.dim(SKIP_LEGEND);
        needsLegend = false;
      }
      const place = INDENT + marker + clean(formatSource(line)).padEnd(placeWidth) + GAP;
      const messages = listMessageNotes(line, execution.node, run).slice(0, MAX_MESSAGE_NOTES).map(clean);
      // A fact is about the values, so its line gives up only its messages.
      const isBrief = hasFact(line) && layout.compact.has(line);
      const values = listValueNotes(line, code, hasFact(line) || isStore(line) ? [] : valuesAbove);
      let notes: Notes = { messages: isBrief ? [] : messages, values: values.map(clean) };
      if (ambiguousLines.has(line)) notes = NO_NOTES;
      if (concurrentLines.has(line)) notes = { ...notes, values: [OTHER_PASS_NOTE, ...notes.values] };
      rows.push(...renderLine(line, place, notes, layout));
      valuesAbove = ambiguousLines.has(line) || layout.compact.has(line) ? [] : listValueNotes(line, code);
    }
    if (execution.isIncomplete) rows.push(INDENT + INDENT + palette.dim(INCOMPLETE_NOTE));
  }
  return rows;
}

/** The notes stand beside the code if they fit, and otherwise beneath it. */
function renderLine(line: ExecutedLine, place: string, notes: Notes, layout: Layout): string[] {
  const { columns, palette } = layout.style;
  const margin = " ".repeat(place.length) + INDENT;
  const width = Math.max(columns - margin.length, MIN_CODE_COLUMNS);
  const allNotes = [...notes.messages, ...notes.values].join(NOTE_SEPARATOR);
  const isCompact = layout.compact.has(line) && !hasFact(line) && allNotes !== "";
  const { notePrefix, trailingComment } = line.file.endsWith(".py") ? HASH_COMMENTS : SLASH_COMMENTS;
  const source = clean(quoteSource(layout.code, line));
  const text = truncate(isCompact ? source.replace(trailingComment, "") : source, width);
  const roomBeside = width - text.length - notePrefix.length;

  const rows = [place + text];
  if (isCompact || allNotes === "" || allNotes.length <= roomBeside) {
    const beside = fitNotes(notes, roomBeside);
    if (beside !== "") rows[0] += GAP + palette.dim(notePrefix + beside);
  } else {
    const room = width - notePrefix.length;
    const parts =
      allNotes.length <= room
        ? [notes]
        : [
            { ...notes, values: [] },
            { ...notes, messages: [] },
          ];
    const noteRows = parts.map((part) => fitNotes(part, room)).filter((row) => row !== "");
    rows.push(...noteRows.map((row) => margin + palette.dim(notePrefix + row)));
  }
  for (const fact of line.facts) {
    const factRows = wrapText(`▲ ${clean(describeFact(fact))}`, width);
    rows.push(...factRows.map((row) => margin + palette.red(row)));
  }
  return rows;
}

/** Shortens the longest notes. If that is not enough, it drops the messages, and then the last values. */
function fitNotes({ messages, values }: Notes, width: number): string {
  const notes = [...messages, ...values];
  if (notes.length === 0) return "";
  for (let length = Math.max(width, MIN_NOTE_LENGTH); length >= MIN_NOTE_LENGTH; length--) {
    const joined = notes.map((note) => truncate(note, length)).join(NOTE_SEPARATOR);
    if (joined.length <= width) return joined;
  }
  if (messages.length > 0) return fitNotes({ messages: messages.slice(0, -1), values }, width);
  // A value that does not fit even by itself must not take the later ones with it.
  const oversized = values.findIndex((value) => Math.min(value.length, MIN_NOTE_LENGTH) > width);
  return fitNotes({ messages, values: values.toSpliced(oversized, 1) }, width);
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
