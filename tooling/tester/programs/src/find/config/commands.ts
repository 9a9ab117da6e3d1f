/** Helpers for the commands in `glomers.json`, which run without a shell. */
import { shellQuote } from "@gossip-glomers/engine";

const QUOTED = /'[^']*'|"(?:[^"\\]|\\.)*"|\\./g;
const SHELL_SYNTAX = /[|&;<>*$`(\n]+|(?<=^|\s)~(?![/\s]|$)|^cd(?=\s)|^\w+=/;
const QUOTED_OR_TILDE = new RegExp(String.raw`(?:${QUOTED.source})~?|(?<=^|\s)~(?=[/\s]|$)`, "g");

/** Returns the first piece of a command that only a shell understands. */
export function findShellSyntax(command: string): string | undefined {
  return SHELL_SYNTAX.exec(command.trim().replace(QUOTED, "_"))?.[0];
}

/** Replaces each `~` that a shell would read as the home folder. */
export function replaceTildes(command: string, home: string): string {
  return command.replace(QUOTED_OR_TILDE, (match) => (match === "~" ? home : match));
}

export function hasOpenQuote(command: string): boolean {
  return /["']/.test(command.replace(QUOTED, ""));
}

export function wrapInShell(command: string): string {
  return `sh -c ${shellQuote(command)}`;
}

/**
 * Converts Windows path separators to slashes. Keeps a backslash that acts as an escape: inside quotes, or
 * before a space or a quote.
 */
export function toForwardSlashes(command: string): string {
  const convert = (text: string): string => (/^\\[\p{L}\d_.]/u.test(text) ? `/${text.slice(1)}` : text);
  return command.replace(QUOTED, convert).replace(/\\$/, "/");
}
