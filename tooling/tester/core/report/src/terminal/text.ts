/** Lays out text for a terminal: wrapping, labelled lines and tables. */
import { stripVTControlCharacters } from "node:util";
import { splitAtUnquotedSpaces } from "@gossip-glomers/trace";
// Not wrap-ansi, whose emoji tables would slow down every start.
import { wrapAnsi } from "fast-wrap-ansi";
import { escapeControls } from "./escape.ts";

const MIN_WRAP_COLUMNS = 20;

/**
 * Wraps a text at spaces, into at least one line. A word that is longer than a line is broken, between values
 * if possible.
 */
export function wrapText(text: string, columns: number): readonly string[] {
  // A time stays on one line with its unit.
  const bound = text.replace(/(?<=\d) (?=m?s\b)/g, "\u00a0");
  return wrapAtSpaces(bound, columns).map((line) => line.replace(/(?<=\d)\u00a0(?=m?s\b)/g, " "));
}

function wrapAtSpaces(text: string, columns: number): readonly string[] {
  // An unlimited line needs no wrapping, and measuring a long one takes time.
  if (!Number.isFinite(columns)) return text.split("\n").map((line) => line.trim());
  const width = Math.max(columns, MIN_WRAP_COLUMNS);
  const broken = text.replace(/[^ \n]+/g, (word) => breakWord(word, width));
  return wrapAnsi(broken, width, { hard: true }).split("\n");
}

const AFTER_COMMA = /(?<=,)/;

/** Splits a text into colour codes, numbers and single characters, none of which may be broken. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with ESC
const UNBREAKABLE = /\u001b\[[\d;]*m|-?\d+(?:\.\d+)?|./gsu;

/**
 * Inserts line breaks into an overlong word such as `[1013,1014,…]`. A break at the margin could turn one
 * number into two.
 */
function breakWord(word: string, width: number): string {
  if (visibleLength(word) <= width || !/[,\d]/.test(stripVTControlCharacters(word))) return word;
  const pieces = word
    .split(AFTER_COMMA)
    .flatMap((item) => (visibleLength(item) <= width ? item : (item.match(UNBREAKABLE) ?? [])));
  const lines: string[] = [];
  let line = "";
  for (const piece of pieces) {
    const overflows = line !== "" && visibleLength(line + piece) > width;
    if (overflows) lines.push(line);
    line = overflows ? piece : line + piece;
  }
  return [...lines, line].join("\n");
}

/** Like `padEnd`, but does not count colour codes. */
export function padVisible(text: string, width: number): string {
  return text + " ".repeat(Math.max(width - visibleLength(text), 0));
}

function visibleLength(text: string): number {
  return stripVTControlCharacters(text).length;
}

/** Puts a label before the first line, and indents the other lines to match. */
export function hangLines(label: string, labelWidth: number, lines: readonly string[]): string {
  return padVisible(label, labelWidth) + lines.join(`\n${" ".repeat(labelWidth)}`);
}

export const FIELD_LABEL_WIDTH = 12;

/**
 * Renders a labelled line such as `Store       store/echo/latest`. The text is escaped.
 *
 * @param columns - omit it for paths, which must stay on one line to be copied
 */
export function renderField(label: string, text: string, columns: number = Number.POSITIVE_INFINITY): string {
  return hangLines(label, FIELD_LABEL_WIDTH, wrapText(escapeControls(text), columns - FIELD_LABEL_WIDTH));
}

const CONTINUATION = " \\";

/**
 * Wraps a command between words, with backslash continuations, so that it can still be pasted into a shell.
 * The terminal's own wrapping could split a word.
 *
 * @param columns - infinite for piped output, where a command must stay on one line
 */
export function wrapCommand(command: string, columns: number): readonly string[] {
  if (command.length <= columns) return [command];
  const lines: string[] = [];
  let line = "";
  for (const word of splitAtUnquotedSpaces(command)) {
    const longer = line === "" ? word : `${line} ${word}`;
    const overflows = line !== "" && longer.length + CONTINUATION.length > columns;
    if (overflows) lines.push(line + CONTINUATION);
    line = overflows ? word : longer;
  }
  return [...lines, line];
}

/** Like `renderField`, for a text that ends in a command. */
export function renderCommand(
  label: string,
  command: string,
  columns: number = Number.POSITIVE_INFINITY,
  labelWidth: number = FIELD_LABEL_WIDTH,
): string {
  return hangLines(label, labelWidth, wrapCommand(escapeControls(command), columns - labelWidth));
}

/** Counts the rows that a text takes in a terminal, which wraps long lines such as links. */
export function countRows(text: string, columns: number): number {
  let rows = 0;
  for (const line of text.split("\n")) rows += Math.max(Math.ceil(visibleLength(line) / columns), 1);
  return rows;
}

/** Joins paragraphs with a blank line between them. Skips empty paragraphs. */
export function joinParagraphs(paragraphs: readonly (readonly string[])[]): string {
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}

/** Renders rows as a table with two spaces between the columns. */
export function alignColumns(rows: readonly (readonly string[])[]): string {
  const widths: number[] = [];
  for (const cells of rows) {
    for (const [column, cell] of cells.entries()) {
      widths[column] = Math.max(widths[column] ?? 0, visibleLength(cell));
    }
  }
  const lines = rows.map((cells) => cells.map((cell, column) => padVisible(cell, widths[column] ?? 0)));
  return lines.map((cells) => cells.join("  ").trimEnd()).join("\n");
}
