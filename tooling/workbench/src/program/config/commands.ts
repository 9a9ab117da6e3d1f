/** The commands of `glomers.json` are split into words, and no shell runs them. */
import { shellQuote } from "@gossip-glomers/engine";

const QUOTED = /'[^']*'|"(?:[^"\\]|\\.)*"|\\./g;
const SHELL_SYNTAX = /[|&;<>*$`(\n]+|(?<=^|\s)~|^cd(?=\s)|^\w+=/;

/** Returns the first piece of a command that only a shell understands. */
export function findShellSyntax(command: string): string | undefined {
  return SHELL_SYNTAX.exec(command.trim().replace(QUOTED, "_"))?.[0];
}

export function hasOpenQuote(command: string): boolean {
  return /["']/.test(command.replace(QUOTED, ""));
}

export function wrapInShell(command: string): string {
  return `sh -c ${shellQuote(command)}`;
}

/** Turns Windows's separators into slashes. A backslash in quotes, or before a space or a quote, is an escape. */
export function toForwardSlashes(command: string): string {
  const convert = (text: string): string => (/^\\[\p{L}\d_.]/u.test(text) ? `/${text.slice(1)}` : text);
  return command.replace(QUOTED, convert).replace(/\\$/, "/");
}
