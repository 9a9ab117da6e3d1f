/** Adds entries to `glomers.json`, preserving the user's text and formatting. */
import type { Subject } from "@gossip-glomers/engine";
import { findNodeAtLocation, stripComments } from "jsonc-parser";
import { findShellSyntax, wrapInShell } from "./commands.ts";
import { CONFIG_FILE, createConfigError } from "./config.ts";
import { parseSyntax } from "./syntax.ts";

/** Returns one line, such as `"3": { "bin": "build/broadcast", "build": "make" }`. */
export function formatEntry(key: string, { kind, file, build, args, env = {} }: Subject): string {
  const quote = (text: string): string => JSON.stringify(text);
  const fields = [`"${kind}": ${quote(file)}`];
  if (build !== undefined) {
    // `--build` runs in a shell, but a config entry does not. Wrap the command in `sh -c` if it uses shell
    // syntax, including a variable inside double quotes.
    const needsShell = findShellSyntax(build) !== undefined || /[$`]/.test(build);
    fields.push(`"build": ${quote(needsShell ? wrapInShell(build) : build)}`);
  }
  if (args.length > 0) fields.push(`"args": [${args.map(quote).join(", ")}]`);
  const variables = Object.entries(env).map(([name, value]) => `${quote(name)}: ${quote(value)}`);
  if (variables.length > 0) fields.push(`"env": { ${variables.join(", ")} }`);
  return `"${key}": { ${fields.join(", ")} }`;
}

/**
 * Appends entries to "parts". Avoids the parser's `modify`, which spreads an entry over many lines and
 * displaces comments.
 *
 * @param lines - entries without their commas, and after them any comments
 * @param schema - the value of `$schema` for a new table, if any
 * @throws {OptionError} if the text is some other JSON
 */
export function addEntries(text: string, lines: readonly string[], schema?: string): string {
  const root = parseSyntax(text);
  if (root === undefined) return addEntries(`${text}\n${formatEmptyTable(schema)}`.trimStart(), lines);
  const parts = findNodeAtLocation(root, ["parts"]);
  if (parts === undefined)
    throw createConfigError(
      1,
      `This file does not list any programs. Rename it, to make room for a new ${CONFIG_FILE}.`,
    );
  if (lines.length === 0) return text;

  const last = parts.children?.at(-1);
  const lastEnd = last === undefined ? parts.offset + 1 : last.offset + last.length;
  const closingBrace = parts.offset + parts.length - 1;
  const tail = text.slice(lastEnd, closingBrace).trimEnd();
  const hasTrailingComma = stripComments(tail).includes(",");
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const indent = /^[ \t]+(?=")/m.exec(text)?.[0] ?? "  ";
  // Keep the comma before a commented-out entry, so that the user only needs to remove the `//`.
  const addComma = (line: string, index: number): string =>
    !line.startsWith("//") && (hasTrailingComma || index < lines.length - 1) ? `${line},` : line;
  return [
    text.slice(0, lastEnd),
    last === undefined || hasTrailingComma ? "" : ",",
    tail,
    ...lines.map(addComma).map((line) => newline + indent + indent + line),
    newline + indent,
    text.slice(closingBrace),
  ].join("");
}

function formatEmptyTable(schema: string | undefined): string {
  const reference = schema === undefined ? "" : `  "$schema": ${JSON.stringify(schema)},\n`;
  return `{\n${reference}  "parts": {\n  }\n}\n`;
}
