/**
 * Renders a listing for the terminal. Each *passage* (consecutive lines of one handler or timer) gets a
 * title, and then one row per line. `code/layout.ts` computes the passages, and `listing-row.ts` renders a
 * single line.
 */

import { type ExecutedLine, hasPlace, type Run, type RunCode } from "@gossip-glomers/trace";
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
  usesMessageId,
} from "../code/describe-code.ts";
import type { Excerpt } from "../code/fold-loops.ts";
import { hasFinalGap, type LineRow, layOut, type Passage } from "../code/layout.ts";
import { hasFact, isInInterference, misusesState, skipsCode, toFoldKey, writesState } from "../code/lines.ts";
import { shortenPath } from "../code/short-names.ts";
import { readStatement } from "../code/statement.ts";
import { formatSource, truncate } from "../format.ts";
import { toSafeLine } from "./escape.ts";
import { fitNotes } from "./fit-notes.ts";
import { GAP, GUTTER_COLUMNS, INDENT, measureCodeWidth, renderLine } from "./listing-row.ts";
import { ROOT_CAUSE_MARKER } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";

/** Marks a line that did not run right after the one above it, such as a line from a later loop iteration. */
const SKIP_MARKER = "⋮ ";
const SKIP_LEGEND = "  (⋮ marks skipped lines)";

interface ListingOptions {
  /** The short names of files. */
  readonly names: ReadonlyMap<string, string>;
  /** Whether to omit notes that do not help explain a wrong value. */
  readonly isBrief: boolean;
  /** The note for a line that misused state. */
  readonly misuse: string;
  readonly marked: ReadonlySet<ExecutedLine>;
}

export function renderListing(
  excerpts: readonly Excerpt[],
  options: ListingOptions,
  code: RunCode,
  run: Run,
  style: Style,
): string[] {
  const { columns, palette } = style;
  const places = excerpts.flatMap(({ lines }) => lines.map((line) => namePlace(line, options)));
  const placeWidth = Math.max(...places.map(({ length }) => length));
  const rows: string[] = [];
  let needsLegend = style.omitsLegends !== true;
  for (const passage of layOut(excerpts, code)) {
    const { excerpt, isLast } = passage;
    const { execution, lines } = excerpt;
    const showsMessageId = lines.some((line) => usesMessageId(code, line));
    const description = describePassage(execution, passage, run, { showsMessageId });
    const title = truncate(toSafeLine(description), columns - INDENT.length);
    const showsFinalGap = isLast && !options.isBrief && hasFinalGap(excerpt);
    const showsGap = showsFinalGap || passage.rows.some((row) => row.kind === "line" && row.hasGap);
    const hasLegend = needsLegend && showsGap && (INDENT + title + SKIP_LEGEND).length <= columns;
    needsLegend &&= !hasLegend;
    rows.push(INDENT + palette.bold(title) + (hasLegend ? palette.dim(SKIP_LEGEND) : ""));
    rows.push(...renderPassage(passage, { ...options, placeWidth }, code, run, style));
    if (showsFinalGap) rows.push(INDENT + SKIP_MARKER.trimEnd());
    if (isLast && execution.isIncomplete) rows.push(INDENT + INDENT + palette.dim(INCOMPLETE_NOTE));
  }
  return rows;
}

/** Maps each listed file to its shortest unique name, if that is shorter than its path. */
export function nameFiles(excerpts: readonly Excerpt[], { sources }: RunCode): Map<string, string> {
  const listed = excerpts.flatMap(({ lines }) => lines.filter(hasPlace).map(({ file }) => file));
  const files = [...new Set([...listed, ...sources.map(({ file }) => file)])];
  const names = new Map<string, string>();
  for (const file of listed) {
    const name = shortenPath(file, files);
    if (name !== file) names.set(file, name);
  }
  return names;
}

/** Formats a line's location with the short name of its file. */
export function namePlace(line: ExecutedLine, { names }: Pick<ListingOptions, "names">): string {
  return toSafeLine(formatPlace({ ...line, file: names.get(line.file) ?? line.file }));
}

function renderPassage(
  passage: Passage,
  options: ListingOptions & { readonly placeWidth: number },
  code: RunCode,
  run: Run,
  style: Style,
): string[] {
  const { columns, palette } = style;
  const { excerpt } = passage;
  const abridge = (line: ExecutedLine): ExecutedLine => (options.isBrief ? abridgeLine(line) : line);
  const describeMessages = (ids: readonly number[]): MessageNote[] =>
    listMessageNotes(ids, excerpt.execution.node, run).map((note) => ({
      ...note,
      text: toSafeLine(note.text),
    }));
  function renderGutter(place: string, indent: string, markers = INDENT + INDENT): string {
    const start = markers + place.padEnd(options.placeWidth) + GAP;
    const maxIndent = Math.max(GUTTER_COLUMNS - INDENT.length - start.length, INDENT.length);
    return start + indent.slice(0, maxIndent);
  }

  const quoted = listQuotedLines(excerpt.lines, code);
  const valueNotes = selectValueNotes(passage, code, abridge);
  const rows: string[] = [];
  for (const [index, row] of passage.rows.entries()) {
    const place = namePlace(row.line, options);
    if (row.kind === "arrival") {
      const gutter = renderGutter(place, row.indent);
      const notes = { messages: describeMessages(row.ids), values: [] };
      rows.push(palette.dim(gutter) + palette.cyan(fitNotes(notes, measureCodeWidth(gutter, columns))));
      continue;
    }
    const { part, heading, hasGap } = row;
    if (heading !== null) {
      const gutter = renderGutter("", heading.indent);
      const text = truncate(toSafeLine(`${heading.text}:`), measureCodeWidth(gutter, columns));
      rows.push(palette.dim(gutter + text));
    }

    const isMarked = row.isFinal && options.marked.has(row.line);
    const messages = describeMessages(part.messages);
    const waits = listWaitNotes(listSummedVisits(row, excerpt).map(abridge));
    const values = [...waits, ...(valueNotes.get(row) ?? [])];
    const facts = part.facts.map(describeFact);
    if (isMarked && misusesState(part)) facts.push(options.misuse);

    // Skip a row that would only repeat code which another row shows.
    const next = passage.rows[index + 1];
    const continuesInNext = next !== undefined && next.line === excerpt.tree.getContinuation(row.line);
    const isShownElsewhere = continuesInNext || quoted.has(formatSource(part));
    const hasNotes = messages.length + values.length + facts.length > 0;
    const isAnnotated = hasNotes || isMarked || hasGap || heading !== null;
    if (isShownElsewhere && !isAnnotated) continue;

    const markers = (isMarked ? ROOT_CAUSE_MARKER : INDENT) + (hasGap ? SKIP_MARKER : INDENT);
    const gutter = renderGutter(place, row.indent, markers);
    rows.push(...renderLine(part, gutter, { messages, values, facts }, code, style));
  }
  return rows;
}

/** Returns each row's notes about values, such as `n = 3`, without those that a row above already shows. */
function selectValueNotes(
  { rows }: Passage,
  code: RunCode,
  abridge: (line: ExecutedLine) => ExecutedLine,
): ReadonlyMap<LineRow, readonly string[]> {
  const notesByRow = new Map<LineRow, readonly string[]>();
  let notesAbove: readonly string[] = [];
  let previousNotes: readonly string[] = [];
  for (const row of rows) {
    if (row.kind === "arrival") continue;
    const { part } = row;
    // Show again the values that a condition tested if it skipped code, and those of a computation that
    // assigns nothing, such as a put into a queue. Omit them only if the previous row shows them.
    const repeatsValues = skipsCode(part) || (part.action === "compute" && part.assigns === undefined);
    const alreadyShown = repeatsValues ? previousNotes : notesAbove;
    const showsAllValues = hasFact(part) || writesState(part);
    const notes = listValueNotes(abridge(part), code, showsAllValues ? [] : alreadyShown);
    notesByRow.set(row, notes.map(toSafeLine));

    const isOutdated = (note: string): boolean =>
      part.values.some(({ name }) => note.startsWith(`${name} = `));
    previousNotes = listValueNotes(abridge(part), code);
    notesAbove = [...notesAbove.filter((note) => !isOutdated(note)), ...previousNotes];
  }
  return notesByRow;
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

/**
 * Returns the runs of a row's statement whose waits the row adds up. Usually these are all runs in its
 * thread.
 */
function listSummedVisits({ line: listed, part }: LineRow, { execution, lines }: Excerpt): ExecutedLine[] {
  if (part.order !== listed.order) return [];
  const isVisit = (line: ExecutedLine): boolean =>
    line.thread === listed.thread && toFoldKey(line) === toFoldKey(listed);
  // Show only this wait if it was part of a race, or if another row lists the statement too. Do the same if
  // the recorder dropped loop iterations, because the total is then unknown.
  const showsOwnWait =
    isInInterference(listed) || lines.filter(isVisit).length > 1 || execution.omittedLineCount > 0;
  return showsOwnWait ? [listed] : execution.lines.filter(isVisit);
}
