/**
 * Makes text that a node or a user's file wrote safe to print.
 *
 * Such text must never act on a terminal: no colours, no window title, no cursor movement, and no
 * reordering of what follows it. Renderers escape it before they measure or colour it. The command line
 * escapes all its output once more, which covers any text that no renderer has seen.
 */

/** Control characters except newline and tab, bidirectional controls, and Unicode's line separators. */
const UNSAFE_CHARACTER = /[^\P{Cc}\n\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/** The codes that our reports use: bold, dim, red, green, yellow and cyan, and their resets. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the codes start with ESC
const OWN_COLOUR_CODE = /(\u001b\[(?:1|2|22|31|32|33|36|39)m)/;

/** A longer line would push the report off the screen. The store has the whole line. */
const MAX_QUOTE_LENGTH = 500;

/**
 * Replaces unsafe characters by JSON's escapes, such as `\u001b`. So escaped JSON is still the same JSON,
 * and escaping twice changes nothing.
 */
export function escapeControls(text: string): string {
  return text.replace(UNSAFE_CHARACTER, (character) => {
    // JSON.stringify escapes only the C0 controls, some of them in a short form such as `\r`.
    if (character < " ") return JSON.stringify(character).slice(1, -1);
    return toUnicodeEscape(character);
  });
}

/** Like `escapeControls`, for a finished report: it keeps the colour codes that our renderers use. */
export function escapeControlsExceptColours(text: string): string {
  // The pattern has a group, so the codes are at the odd indexes.
  const parts = text.split(OWN_COLOUR_CODE);
  return parts.map((part, index) => (index % 2 === 1 ? part : escapeControls(part))).join("");
}

/**
 * GitHub runner commands (case-insensitive). The runner ignores other names, such as `::std::io` or `::1`.
 */
const COMMAND_NAMES = [
  "add-mask",
  "add-matcher",
  "add-path",
  "debug",
  "echo",
  "endgroup",
  "error",
  "group",
  "internal-set-repo-path",
  "notice",
  "remove-matcher",
  "save-state",
  "set-env",
  "set-output",
  "stop-commands",
  "warning",
];

/** Matches the last character of a command prefix: `::` after optional leading spaces, or `##[` anywhere. */
const COMMAND_TRIGGER = /:(?<=^[\s\u0085]*::)(?=([\w-]*))|\[(?<=##\[)/gm;

/**
 * Disables GitHub runner commands by escaping one character of each. Uses JSON escapes, so that JSON output
 * keeps its value.
 *
 * @param before - the part of the first line that has been printed already
 */
export function escapeWorkflowCommands(text: string, before: string = ""): string {
  const whole = before + text;
  const escaped = whole.replace(COMMAND_TRIGGER, (character, name: string | undefined, index: number) => {
    if (index < before.length) return character;
    if (name === undefined) return toUnicodeEscape(character);
    const endsText = index + character.length + name.length === whole.length;
    return mayNameCommand(name.toLowerCase(), endsText) ? toUnicodeEscape(character) : character;
  });
  return escaped.slice(before.length);
}

/** @param isUnfinished - whether `name` may be just a prefix, with the rest in the next write */
function mayNameCommand(name: string, isUnfinished: boolean): boolean {
  return COMMAND_NAMES.some((command) => (isUnfinished ? command.startsWith(name) : command === name));
}

function toUnicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Shortens a line that a node printed, and escapes it. */
export function quoteLine(line: string): string {
  const omitted = line.length - MAX_QUOTE_LENGTH;
  if (omitted <= 0) return escapeControls(line);
  return escapeControls(`${line.slice(0, MAX_QUOTE_LENGTH)}… (${omitted} more characters; see trace.jsonl)`);
}

/** Like `quoteLine`, for a sentence that quotes a node: all whitespace becomes single spaces. */
export function quoteSentence(text: string): string {
  return quoteLine(text.replace(/\s+/g, " "));
}

/** Collapses the user's text to one line, and escapes terminal control characters. */
export function toSafeLine(text: string): string {
  return escapeControls(text.replace(/\s+/g, " "));
}
