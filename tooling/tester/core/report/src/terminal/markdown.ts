/** Escapes arbitrary text so that GitHub Flavored Markdown displays it literally. */
import { escapeControls } from "./escape.ts";

/** Characters that start inline markup or end a table cell, and those that make a bare URL a link. */
const INLINE_MARKUP = /[\\`*_~[\]|$]|:(?=\/\/)|(?<=www)\./gi;
/** The character that makes a line a heading, a quotation, a list item or a rule. */
const BLOCK_MARKER = /(?<=^\s*)[#>+-]|(?<=^\s*\d+)[.)](?=\s|$)/;
/**
 * A zero-width space prevents mentions and e-mail links. A backslash would not, as GitHub detects them after
 * parsing.
 */
const BROKEN_AT_SIGN = "@&#8203;";

/** Escapes a text for a paragraph, a heading or a table cell. Line breaks are kept as `<br>`. */
export function escapeMarkdown(text: string): string {
  return escapeControls(text)
    .replace(INLINE_MARKUP, "\\$&")
    .replace(BLOCK_MARKER, "\\$&")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll("@", BROKEN_AT_SIGN)
    .replaceAll("\n", "<br>");
}

/** Wraps text in a code block that the text cannot break out of. */
export function fenceMarkdown(text: string, language = "text"): string {
  const fence = "`".repeat(Math.max(countLongestBacktickRun(text) + 1, 3));
  return `${fence}${language}\n${escapeControls(text)}\n${fence}`;
}

/** Wraps text in a code span that the text cannot break out of. */
export function inlineCodeMarkdown(text: string): string {
  // A blank line would end the paragraph, and the span with it.
  const line = escapeControls(text).replaceAll("\n", "\\n");
  const longestRun = countLongestBacktickRun(line);
  const delimiter = "`".repeat(longestRun + 1);
  return longestRun === 0 ? `\`${line}\`` : `${delimiter} ${line} ${delimiter}`;
}

function countLongestBacktickRun(text: string): number {
  return (text.match(/`+/g) ?? []).reduce((longest, { length }) => Math.max(longest, length), 0);
}

export function renderMarkdownTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const table = [header, header.map(() => "---"), ...rows.map((cells) => cells.map(escapeMarkdown))];
  return table.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
