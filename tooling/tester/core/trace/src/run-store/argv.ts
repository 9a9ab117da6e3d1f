/** Reads and writes command lines, such as those that are stored with a run. */
import { mapPieces, toReference } from "../secrets/references.ts";

/** The four kinds of quoting: `$'…'`, `'…'`, `"…"` and a backslash. */
const QUOTED_PART = /\$'((?:\\.|[^'\\])*)'|'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g;
const WORD = new RegExp(String.raw`(?:${QUOTED_PART.source}|[^\s"'\\])+`, "g");

/**
 * Splits a command line, such as `--bin "a b" 'c d' e\ f`, into its words as a shell does. Nothing is
 * expanded.
 */
export function splitShellWords(line: string): readonly string[] {
  return Array.from(line.matchAll(WORD), ([word]) => word.replace(QUOTED_PART, unquote));
}

/** Splits a text that contains a command, and keeps its quotes, even an unmatched one. */
export function splitAtUnquotedSpaces(text: string): readonly string[] {
  return text.match(new RegExp(String.raw`(?:${QUOTED_PART.source}|\S)+`, "g")) ?? [];
}

/**
 * Splits a command whose words `shellQuote` has quoted. Each `"${NAME?}"` becomes a reference again, as does
 * `"$NAME"`, which older stored runs contain.
 */
export function splitQuotedCommand(line: string): readonly string[] {
  const restoreReference = (part: string): string => {
    const name = /^"\$\{?([A-Za-z_]\w*)(\?\})?"$/.exec(part)?.[1];
    return name === undefined ? part : toReference(name);
  };
  return splitShellWords(line.replace(QUOTED_PART, restoreReference));
}

function unquote(_match: string, ansi?: string, single?: string, double?: string, escaped?: string): string {
  if (ansi !== undefined) return decodeEscapes(ansi);
  return double?.replace(/\\([$`"\\])/g, "$1") ?? single ?? escaped ?? "";
}

function decodeEscapes(text: string): string {
  return text.replace(/\\x([0-9a-f]{2})|\\(.)/g, (_, hex?: string, character = "") =>
    hex === undefined ? character : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/**
 * Returns the last value of a flag, or null if it has none. All of `-w echo`, `-wecho` and `--workload=echo`
 * are recognised.
 *
 * @param names - the flag's spellings, such as `-w` and `--workload`
 */
export function flagValue(argv: readonly string[], names: readonly string[]): string | null {
  let value: string | null = null;
  for (const [position, argument] of argv.entries()) {
    for (const name of names) {
      const prefix = name.startsWith("--") ? `${name}=` : name;
      if (argument === name) value = argv[position + 1] ?? value;
      else if (argument.startsWith(prefix)) value = argument.slice(prefix.length);
    }
  }
  return value;
}

/** Words that no shell expands. A leading `=` is excluded, because zsh expands it to a program's path. */
const SAFE_WORD = /^[\w@%+:,./-][\w@%+=:,./-]*$/;

/**
 * Quotes a word for a POSIX shell, and writes each reference to a variable as `"${NAME?}"`. If the variable
 * is not set, the shell then names it and stops, instead of passing an empty value. `splitQuotedCommand` is
 * the inverse.
 */
export function shellQuote(word: string): string {
  if (word === "") return "''";
  return mapPieces(
    word,
    (literal) => literal && quoteLiteral(literal),
    (name) => `"\${${name}?}"`,
  );
}

function quoteLiteral(word: string): string {
  // Printed as they are, control characters would end the command or be interpreted by the terminal.
  if (/\p{Cc}/u.test(word)) {
    const escaped = word.replace(/[\\']/g, "\\$&").replace(/\p{Cc}/gu, toHexEscape);
    return `$'${escaped}'`;
  }
  return SAFE_WORD.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function toHexEscape(character: string): string {
  return `\\x${character.charCodeAt(0).toString(16).padStart(2, "0")}`;
}
