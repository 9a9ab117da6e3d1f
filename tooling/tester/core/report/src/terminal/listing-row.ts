/**
 * Renders one line of a listing: a gutter, the statement, its notes, and any problems that the recorder
 * found.
 *
 * The *gutter* holds the markers, the line's location and its indentation. Notes show the line's messages and
 * values as a comment.
 */

import { type ExecutedLine, hasPlace, type RunCode } from "@gossip-glomers/trace";
import { quoteSource } from "../code/describe-code.ts";
import { misusesState } from "../code/lines.ts";
import { truncate } from "../format.ts";
import { toSafeLine } from "./escape.ts";
import { fitNotes, NOTE_SEPARATOR, type Notes } from "./fit-notes.ts";
import { ROOT_CAUSE_MARKER } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";
import { wrapText } from "./text.ts";

export const INDENT = "  ";
export const GAP = "  ";
export const MISSING_SOURCE = "(source not stored)";
/** Minified code or a table of data would otherwise fill many screens. */
const MAX_STATEMENT_LENGTH = 2000;
/** Code and values need about this many columns to be readable. */
const READABLE_COLUMNS = 60;
/** A row whose file name and indentation fit in this many columns never overflows the terminal. */
export const GUTTER_COLUMNS = 40;

/** Renders a line, with its notes beside the code if they fit, or else below it. */
export function renderLine(
  line: ExecutedLine,
  gutter: string,
  notes: Notes & { readonly facts: readonly string[] },
  code: RunCode,
  style: Style,
): string[] {
  const { columns, palette } = style;
  const margin = toMargin(gutter);
  const width = measureCodeWidth(margin, columns);
  const allNotes = joinNotes(notes);
  const facts = renderFacts(notes.facts, margin, width, style);
  if (!hasPlace(line))
    return [paintGutter(gutter, style) + palette.cyan(truncate(allNotes, width)), ...facts];
  const notePrefix = getNotePrefix(line);
  const rows = wrapStatement(quoteSource(code, line) || MISSING_SOURCE, gutter, width);
  const roomBeside = gutter.length + width - (rows.at(-1)?.length ?? 0) - notePrefix.length;
  rows[0] = paintGutter(gutter, style) + (rows[0] ?? "").slice(gutter.length);
  if (allNotes === "" || allNotes.length <= roomBeside) {
    const beside = fitNotes(notes, roomBeside);
    if (beside !== "") rows[rows.length - 1] += GAP + palette.cyan(notePrefix + beside);
  } else {
    rows.push(...renderNotesBelow(line, gutter, notes, style));
  }
  return [...rows, ...facts];
}

function joinNotes({ messages, values }: Notes): string {
  return [...messages.map(({ text }) => text), ...values].join(NOTE_SEPARATOR);
}

function renderNotesBelow(
  line: ExecutedLine,
  gutter: string,
  notes: Notes,
  { columns, palette }: Style,
): string[] {
  const notePrefix = getNotePrefix(line);
  // Notes are truncated rather than wrapped, so reduce their indentation to make room for the values.
  const fullMargin = toMargin(gutter);
  const maxMargin = Math.max(columns - READABLE_COLUMNS, 2 * INDENT.length);
  const fits =
    fullMargin.length <= maxMargin || (fullMargin + notePrefix + joinNotes(notes)).length <= columns;
  const margin = fits ? fullMargin : " ".repeat(maxMargin);
  const width = columns - margin.length - notePrefix.length;

  // Wrap the notes whose end matters: the value that a marked line replaced, and the fix in a warning.
  const isMisuse = gutter.startsWith(ROOT_CAUSE_MARKER) && misusesState(line);
  const hasWarned = line.logged?.some((text) => text.startsWith("WARN ")) === true;
  const texts: string[] = [];
  for (const group of groupNotes(notes, width)) {
    if (group.messages.length === 0 && (isMisuse || hasWarned))
      texts.push(...wrapText(joinNotes(group), width));
    else texts.push(fitNotes(group, width));
  }
  return texts.filter((text) => text !== "").map((text) => margin + palette.cyan(notePrefix + text));
}

/** Returns one group per row. If the notes do not fit in one row, messages and values get separate rows. */
function groupNotes(notes: Notes, width: number): readonly Notes[] {
  if (joinNotes(notes).length <= width) return [notes];
  const messageNotes = { messages: notes.messages, values: [] };
  const valueNotes = { messages: [], values: notes.values };
  // Give a request and its reply a row each, or else the reply would be replaced by "1 more".
  if (notes.messages.length === 2 && joinNotes(messageNotes).length > width) {
    return [...notes.messages.map((message) => ({ messages: [message], values: [] })), valueNotes];
  }
  return [messageNotes, valueNotes];
}

/** Returns the comment marker of the line's language. In Python, `//` would read as a division. */
export function getNotePrefix({ file }: ExecutedLine): string {
  return file.endsWith(".py") ? "# " : "// ";
}

/**
 * Returns the width available for code. With a long path, the row overflows rather than squeezing the code.
 */
export function measureCodeWidth(gutter: string, columns: number): number {
  const minWidth = Math.min(columns - GUTTER_COLUMNS, READABLE_COLUMNS);
  return Math.max(columns - gutter.length, minWidth);
}

/** Dims the file name, which every row repeats, unless the row is marked. */
export function paintGutter(gutter: string, { palette }: Style): string {
  return gutter.startsWith(ROOT_CAUSE_MARKER) ? gutter : palette.dim(gutter);
}

/**
 * Returns the indentation for a row beneath `gutter`. It keeps the gutter's bars, which mark nested calls.
 */
function toMargin(gutter: string): string {
  return gutter.replace(/[^│]/g, " ") + INDENT;
}

/** Continuation rows are indented beneath the first. They have no bars, which would read as code. */
export function wrapStatement(text: string, gutter: string, width: number): string[] {
  const margin = " ".repeat(gutter.length) + INDENT;
  const rows = wrapText(truncate(toSafeLine(text), MAX_STATEMENT_LENGTH), width);
  return rows.map((row, index) => (index === 0 ? gutter : margin) + row);
}

function renderFacts(facts: readonly string[], margin: string, width: number, { palette }: Style): string[] {
  const rows = facts.flatMap((fact) => wrapText(`▲ ${toSafeLine(fact)}`, width));
  return rows.map((row) => margin + palette.red(row));
}
