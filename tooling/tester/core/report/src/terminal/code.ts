/** Renders the code behind a story: the lines that its handlers executed, or else those that sent its messages. */
import { type Finding, listFailedSetupSteps, type Story } from "@gossip-glomers/diagnostics";
import { type ExecutedLine, hasPlace, type Run, type RunCode } from "@gossip-glomers/trace";
import { isAboutValue } from "../code/blame.ts";
import { abridgeLine } from "../code/boilerplate.ts";
import {
  describeFact,
  describePassage,
  formatPlace,
  INCOMPLETE_NOTE,
  listMessageNotes,
  listValueNotes,
  listWaitNotes,
  type MessageNote,
  quoteSource,
  usesMessageId,
} from "../code/describe-code.ts";
import { type Failure, toFailure } from "../code/failure.ts";
import type { Excerpt } from "../code/fold-loops.ts";
import {
  describeListedMisuse,
  describeMisuseAsCause,
  findMisuse,
  type Misuse,
} from "../code/interference.ts";
import { hasFinalGap, type LineRow, layOut, type Passage } from "../code/layout.ts";
import { hasFact, isInInterference, misusesState, skipsCode, toFoldKey, writesState } from "../code/lines.ts";
import { keepNamedLines } from "../code/named-lines.ts";
import { selectListing } from "../code/select-lines.ts";
import { shortenPath } from "../code/short-names.ts";
import { readStatement } from "../code/statement.ts";
import { formatSource, joinWithAnd, truncate } from "../format.ts";
import { escapeControls } from "./escape.ts";
import { renderTextBeneathLead } from "./findings.ts";
import { ROOT_CAUSE_MARKER } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";
import { wrapText } from "./text.ts";

const INDENT = "  ";
const GAP = "  ";
/** Marks a line that did not run right after the one above it, such as a line from a later loop iteration. */
const SKIP_MARKER = "⋮ ";
const SKIP_LEGEND = "  (⋮ marks skipped lines)";
const NOTE_SEPARATOR = ", ";
/** Notes are not truncated below this length, where they would be useless. */
const MIN_NOTE_LENGTH = 32;
/** A row has no room for more message notes, and a one-line loop may send thousands of messages. */
const MAX_MESSAGE_NOTES = 8;
const MAX_QUOTED_LINES = 4;
/** Minified code or a table of data would otherwise fill many screens. */
const MAX_STATEMENT_LENGTH = 2000;
const MISSING_SOURCE = "(source not stored)";

/** Code and values need about this many columns to be readable. */
const READABLE_COLUMNS = 60;
/** A row whose file name and indentation fit in this many columns never overflows the terminal. */
const GUTTER_COLUMNS = 40;

/** Options for the short report, which shortens paths and trims a race or a crash to the lines involved. */
interface OnScreen {
  /** Full paths that are already printed above the listing. */
  readonly givenPaths: readonly string[];
}

/** Returns one paragraph, or none. */
export function renderCode(
  finding: Finding | undefined,
  code: RunCode | null,
  run: Run,
  style: Style,
  screen: OnScreen | null = null,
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
  screen: OnScreen | null = null,
): string[] {
  if (code === null) return [];
  const failure = { steps: listFailedSetupSteps(run), subject: {}, isAtNamedLines: true };
  return addHeading(renderExecutedLines(failure, code, run, style, screen));
}

function addHeading(listing: readonly string[]): string[] {
  return listing.map((paragraph) => `What the code did:\n${paragraph}`);
}

/** Returns one paragraph, or none. */
export function renderExecutedLines(
  failure: Failure,
  code: RunCode,
  run: Run,
  style: Style,
  screen: OnScreen | null = null,
): string[] {
  const { isAtNamedLines = false } = failure;
  const { excerpts: all, marked } = selectListing(
    failure,
    code,
    run,
    screen === null ? "full-report" : "screen",
  );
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

function nameFiles(excerpts: readonly Excerpt[], { sources }: RunCode): Map<string, string> {
  const listed = excerpts.flatMap(({ lines }) => lines.filter(hasPlace).map(({ file }) => file));
  const files = [...new Set([...listed, ...sources.map(({ file }) => file)])];
  const names = new Map<string, string>();
  for (const file of listed) {
    const name = shortenPath(file, files);
    if (name !== file) names.set(file, name);
  }
  return names;
}

function renderPaths(paths: readonly string[], { columns, palette }: Style): string[] {
  if (paths.length === 0) return [];
  const label = paths.length === 1 ? "Full path" : "Full paths";
  const heading = `${label}: ${clean(joinWithAnd(paths))}`;
  return wrapText(heading, columns - INDENT.length).map((row) => INDENT + palette.dim(row));
}

/**
 * Reports that no handler ran for an unanswered request. Says nothing if no executions were recorded, since
 * the recording may have failed.
 */
function describeUnhandled({ subject }: Failure, { executions }: RunCode): string[] {
  const request = subject.waiting?.request;
  if (request === undefined || executions.length === 0) return [];
  if (executions.some(({ message }) => message === request.id)) return [];
  return [`${INDENT}No handler of ${clean(request.dest)} was seen to run for message ${request.id}.`];
}

interface Notes {
  readonly messages: readonly MessageNote[];
  readonly values: readonly string[];
}

interface Layout {
  /** The short names of files. */
  readonly names: ReadonlyMap<string, string>;
  /** Whether to omit notes that do not help explain a wrong value. */
  readonly isBrief: boolean;
  /** The note for a line that misused state. */
  readonly misuse: string;
  readonly marked: ReadonlySet<ExecutedLine>;
}

function renderListing(
  excerpts: readonly Excerpt[],
  layout: Layout,
  code: RunCode,
  run: Run,
  style: Style,
): string[] {
  const { columns, palette } = style;
  const places = excerpts.flatMap(({ lines }) => lines.map((line) => namePlace(line, layout)));
  const placeWidth = Math.max(...places.map(({ length }) => length));
  const rows: string[] = [];
  let needsLegend = style.omitsLegends !== true;
  for (const passage of layOut(excerpts, code)) {
    const { excerpt, isLast } = passage;
    const { execution, lines } = excerpt;
    const showsMessageId = lines.some((line) => usesMessageId(code, line));
    const description = describePassage(execution, passage, run, { showsMessageId });
    const title = truncate(clean(description), columns - INDENT.length);
    const showsFinalGap = isLast && !layout.isBrief && hasFinalGap(excerpt);
    const showsGap = showsFinalGap || passage.rows.some((row) => row.kind === "line" && row.hasGap);
    const hasLegend = needsLegend && showsGap && (INDENT + title + SKIP_LEGEND).length <= columns;
    needsLegend &&= !hasLegend;
    rows.push(INDENT + palette.bold(title) + (hasLegend ? palette.dim(SKIP_LEGEND) : ""));
    rows.push(...renderPassage(passage, { ...layout, placeWidth }, code, run, style));
    if (showsFinalGap) rows.push(INDENT + SKIP_MARKER.trimEnd());
    if (isLast && execution.isIncomplete) rows.push(INDENT + INDENT + palette.dim(INCOMPLETE_NOTE));
  }
  return rows;
}

function namePlace(line: ExecutedLine, { names }: Pick<Layout, "names">): string {
  return clean(formatPlace({ ...line, file: names.get(line.file) ?? line.file }));
}

function renderPassage(
  passage: Passage,
  layout: Layout & { readonly placeWidth: number },
  code: RunCode,
  run: Run,
  style: Style,
): string[] {
  const { columns, palette } = style;
  const { execution, lines } = passage.excerpt;
  const abridge = (line: ExecutedLine): ExecutedLine => (layout.isBrief ? abridgeLine(line) : line);
  const describe = (ids: readonly number[]): MessageNote[] =>
    listMessageNotes(ids, execution.node, run).map((note) => ({ ...note, text: clean(note.text) }));
  function renderGutter(place: string, indent: string, markers = INDENT + INDENT): string {
    const start = markers + place.padEnd(layout.placeWidth) + GAP;
    return start + indent.slice(0, Math.max(GUTTER_COLUMNS - INDENT.length - start.length, INDENT.length));
  }
  const quoted = listQuotedLines(lines, code);
  const rows: string[] = [];
  let valuesAbove: readonly string[] = [];
  let previous: ExecutedLine | undefined;
  for (const [index, row] of passage.rows.entries()) {
    const place = namePlace(row.line, layout);
    if (row.kind === "arrival") {
      const gutter = renderGutter(place, row.indent);
      const notes = fitNotes({ messages: describe(row.ids), values: [] }, measureCodeWidth(gutter, columns));
      rows.push(palette.dim(gutter) + palette.cyan(notes));
      continue;
    }
    const { part, heading, hasGap } = row;
    // Show again the values that a condition tested if it skipped code, and those of a computation that
    // assigns nothing, such as a put into a queue. Omit them only if the previous row shows them.
    const repeatsValues = skipsCode(part) || (part.action === "compute" && part.assigns === undefined);
    const seen = repeatsValues && previous ? listValueNotes(abridge(previous), code) : valuesAbove;
    const values = listValueNotes(abridge(part), code, hasFact(part) || writesState(part) ? [] : seen);
    const isMarked = row.isFinal && layout.marked.has(row.line);
    const notes = {
      messages: describe(part.messages),
      values: [...listWaitNotes(listVisits(row, passage.excerpt).map(abridge)), ...values.map(clean)],
    };
    const facts = part.facts.map(describeFact);
    if (isMarked && misusesState(part)) facts.push(layout.misuse);
    const markers = (isMarked ? ROOT_CAUSE_MARKER : INDENT) + (hasGap ? SKIP_MARKER : INDENT);
    const hasNews = notes.messages.length + notes.values.length + facts.length > 0 || isMarked || hasGap;
    if (heading !== null) {
      const gutter = renderGutter("", heading.indent);
      rows.push(palette.dim(gutter + truncate(clean(`${heading.text}:`), measureCodeWidth(gutter, columns))));
    }
    const next = passage.rows[index + 1];
    const isRepeated = next !== undefined && next.line === passage.excerpt.tree.getContinuation(row.line);
    if (hasNews || heading !== null || !(isRepeated || quoted.has(formatSource(part))))
      rows.push(
        ...renderLine(part, renderGutter(place, row.indent, markers), { ...notes, facts }, code, style),
      );
    const isReplaced = (note: string): boolean =>
      part.values.some(({ name }) => note.startsWith(`${name} = `));
    valuesAbove = [
      ...valuesAbove.filter((note) => !isReplaced(note)),
      ...listValueNotes(abridge(part), code),
    ];
    previous = part;
  }
  return rows;
}

/**
 * Returns the locations already shown as part of a multi-line statement. Rust may record each line
 * separately.
 */
function listQuotedLines(lines: readonly ExecutedLine[], code: RunCode): ReadonlySet<string> {
  const places = new Set<string>();
  for (const first of lines) {
    for (const line of readStatement(code, first).laterLines)
      places.add(formatSource({ file: first.file, line }));
  }
  return places;
}

/** Returns the visits whose waits a row sums up: all those in its thread, unless this one wait is the point. */
function listVisits({ line: listed, part }: LineRow, { execution, lines }: Excerpt): ExecutedLine[] {
  if (part.order !== listed.order) return [];
  const isVisit = (line: ExecutedLine): boolean =>
    line.thread === listed.thread && toFoldKey(line) === toFoldKey(listed);
  // If the recording has dropped passes, their number and their total wait are unknown.
  return isInInterference(listed) || lines.filter(isVisit).length > 1 || execution.omittedLineCount > 0
    ? [listed]
    : execution.lines.filter(isVisit);
}

/** Renders a line, with its notes beside the code if they fit, or else below it. */
function renderLine(
  line: ExecutedLine,
  place: string,
  notes: Notes & { readonly facts: readonly string[] },
  code: RunCode,
  style: Style,
): string[] {
  const { columns, palette } = style;
  const margin = toMargin(place);
  const width = measureCodeWidth(margin, columns);
  const messageTexts = notes.messages.map(({ text }) => text);
  const allNotes = [...messageTexts, ...notes.values].join(NOTE_SEPARATOR);
  const facts = renderFacts(notes.facts, margin, width, style);
  if (!hasPlace(line)) return [paintPlace(place, style) + palette.cyan(truncate(allNotes, width)), ...facts];
  const notePrefix = getNotePrefix(line);
  const rows = wrapStatement(quoteSource(code, line) || MISSING_SOURCE, place, width);
  const roomBeside = place.length + width - (rows.at(-1)?.length ?? 0) - notePrefix.length;
  rows[0] = paintPlace(place, style) + (rows[0] ?? "").slice(place.length);
  if (allNotes === "" || allNotes.length <= roomBeside) {
    const beside = fitNotes(notes, roomBeside);
    if (beside !== "") rows[rows.length - 1] += GAP + palette.cyan(notePrefix + beside);
  } else {
    // Notes are truncated rather than wrapped, so reduce their indentation to make room for the values.
    const maxMargin = Math.max(columns - READABLE_COLUMNS, 2 * INDENT.length);
    const fits = margin.length <= maxMargin || (margin + notePrefix + allNotes).length <= columns;
    const noteMargin = fits ? margin : " ".repeat(maxMargin);
    const room = columns - noteMargin.length - notePrefix.length;
    // Give a request and its reply a row each, or else the reply would be replaced by "1 more".
    const splitsMessages = notes.messages.length === 2 && messageTexts.join(NOTE_SEPARATOR).length > room;
    const messageRows = splitsMessages ? notes.messages.map((message) => [message]) : [notes.messages];
    const parts =
      allNotes.length <= room
        ? [notes]
        : [...messageRows.map((messages) => ({ messages, values: [] })), { ...notes, messages: [] }];
    // Wrap the notes whose end matters: the value that a marked line replaced, and the fix in a warning.
    const isMisuse = place.startsWith(ROOT_CAUSE_MARKER) && misusesState(line);
    const hasWarned = line.logged?.some((text) => text.startsWith("WARN ")) === true;
    const isWhole = ({ messages }: Notes): boolean => messages.length === 0 && (isMisuse || hasWarned);
    const noteRows = parts
      .flatMap((part) =>
        isWhole(part) ? wrapText(part.values.join(NOTE_SEPARATOR), room) : fitNotes(part, room),
      )
      .filter((row) => row !== "");
    rows.push(...noteRows.map((row) => noteMargin + palette.cyan(notePrefix + row)));
  }
  return [...rows, ...facts];
}

/** In Python, `//` is a division. */
function getNotePrefix({ file }: ExecutedLine): string {
  return file.endsWith(".py") ? "# " : "// ";
}

/**
 * Returns the width available for code. With a long path, the row overflows rather than squeezing the code.
 */
function measureCodeWidth(gutter: string, columns: number): number {
  const minWidth = Math.min(columns - GUTTER_COLUMNS, READABLE_COLUMNS);
  return Math.max(columns - gutter.length, minWidth);
}

/** Dims the file name, which every row repeats, unless the row is marked. */
function paintPlace(place: string, { palette }: Style): string {
  return place.startsWith(ROOT_CAUSE_MARKER) ? place : palette.dim(place);
}

/** Returns the start of a row beneath `place`. The bars of its calls continue. */
function toMargin(place: string): string {
  return place.replace(/[^│]/g, " ") + INDENT;
}

/** Continuation rows are indented beneath the first. They have no bars, which would read as code. */
function wrapStatement(text: string, place: string, width: number): string[] {
  const margin = " ".repeat(place.length) + INDENT;
  const rows = wrapText(truncate(clean(text), MAX_STATEMENT_LENGTH), width);
  return rows.map((row, index) => (index === 0 ? place : margin) + row);
}

function renderFacts(facts: readonly string[], margin: string, width: number, { palette }: Style): string[] {
  const rows = facts.flatMap((fact) => wrapText(`▲ ${clean(fact)}`, width));
  return rows.map((row) => margin + palette.red(row));
}

/**
 * Fits notes into `width`: truncates the longest, then replaces trailing messages with a count, then drops
 * trailing values.
 */
function fitNotes({ messages, values }: Notes, width: number, kept = MAX_MESSAGE_NOTES): string {
  const shown = messages.slice(0, kept).map(({ text }) => text);
  const notes = [...shown, ...countOmittedMessages(messages, kept), ...values];
  if (notes.length === 0) return "";
  for (let length = Math.max(width, MIN_NOTE_LENGTH); length >= MIN_NOTE_LENGTH; length--) {
    const joined = notes.map((note) => truncate(note, length)).join(NOTE_SEPARATOR);
    if (joined.length <= width) return joined;
  }
  if (kept > 0) return fitNotes({ messages, values }, width, kept - 1);
  // If a value is too wide even on its own, drop it first. Dropping the values after it would not help.
  const oversized = values.findIndex((value) => Math.min(value.length, MIN_NOTE_LENGTH) > width);
  return fitNotes({ messages, values: values.toSpliced(oversized, 1) }, width, 0);
}

/**
 * Counts the messages after the first `kept`. "2 more" reads as more of the last message shown, so messages in
 * the other direction are counted separately, as in "2 messages received".
 */
function countOmittedMessages(messages: readonly MessageNote[], kept: number): string[] {
  const lastShown = messages[kept - 1];
  if (lastShown === undefined) return [];
  const omitted = messages.slice(kept);
  const opposite = omitted.filter(({ direction }) => direction !== lastShown.direction);
  const counts: string[] = [];
  if (omitted.length > opposite.length) counts.push(`${omitted.length - opposite.length} more`);
  if (opposite[0] !== undefined) {
    const noun = opposite.length === 1 ? "message" : "messages";
    counts.push(`${opposite.length} ${noun} ${opposite[0].direction}`);
  }
  return counts;
}

/**
 * Renders the rows that stand for the listing at the end of a long report: a marked line whose note says what
 * went wrong, or else a pointer. A mark without a note is often on correct code, such as a lost send.
 */
export function renderListingReminder(failure: Failure, code: RunCode, run: Run, style: Style): string[] {
  const { excerpts, marked } = selectListing(failure, code, run, "screen");
  if (excerpts.length === 0) return [];
  const misuse = findMisuse(code.executions, marked);
  if (misuse !== undefined)
    return [
      renderTextBeneathLead(describeMisuseAsCause(misuse), style),
      ...renderMisuse(misuse, code, style),
    ];
  const line = [...marked].find((each) => hasFact(each) || each.escapesCatch === true);
  if (line === undefined) return [renderTextBeneathLead("Scroll up for the diagram and the code.", style)];
  const gutter = ROOT_CAUSE_MARKER + INDENT + namePlace(line, { names: nameFiles(excerpts, code) }) + GAP;
  const values = listValueNotes(abridgeLine(line), code).map(clean);
  return renderLine(line, gutter, { messages: [], values, facts: line.facts.map(describeFact) }, code, style);
}

/** Renders the wait, the other write and the marked line. Each gets one row, so that all fit the last screen. */
function renderMisuse({ wait, otherWrite, culprit }: Misuse, code: RunCode, style: Style): string[] {
  const { columns, palette } = style;
  const files = code.sources.map(({ file }) => file);
  const entries = [
    { marker: INDENT, line: wait, note: wait.isPreempted ? "preempted here" : "waited" },
    { marker: INDENT, line: otherWrite, note: "ran meanwhile" },
    { marker: ROOT_CAUSE_MARKER, line: culprit, note: "ran afterwards" },
  ];
  const places = entries.map(({ line }) =>
    clean(formatPlace({ ...line, file: shortenPath(line.file, files) })),
  );
  const placeWidth = Math.max(...places.map(({ length }) => length));
  return entries.map(({ marker, line, note }, index) => {
    const gutter = marker + INDENT + (places[index] ?? "").padEnd(placeWidth) + GAP;
    const comment = getNotePrefix(line) + note;
    const width = measureCodeWidth(gutter, columns) - GAP.length - comment.length;
    const source = truncate(clean(quoteSource(code, line) || MISSING_SOURCE), width);
    return paintPlace(gutter, style) + source + GAP + palette.cyan(comment);
  });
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
    const place = `${INDENT}${clean(formatSource(source))}: `;
    const width = measureCodeWidth(place + INDENT, columns);
    const row = wrapStatement(text, place, width).join("\n");
    rows.add(row);
    if (isRootCause === true) rootCauseRows.add(row);
  }
  const kept = [...new Set([...rootCauseRows, ...rows])].slice(0, MAX_QUOTED_LINES);
  return kept.length === 0 ? [] : [[...rows].filter((row) => kept.includes(row)).join("\n")];
}

/** Collapses the user's text to one line, and escapes terminal control characters. */
function clean(text: string): string {
  return escapeControls(text.replace(/\s+/g, " "));
}
