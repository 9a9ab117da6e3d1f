/** Validates `glomers.json`. Ignoring a misspelt key would silently test the wrong thing. */
import { PARTS } from "@gossip-glomers/challenges";
import type { Subject } from "@gossip-glomers/engine";
import { findNodeAtLocation, type Node } from "jsonc-parser";
import { findShellSyntax, hasOpenQuote, toForwardSlashes, wrapInShell } from "./commands.ts";
import { type Config, type ConfigEntry, createConfigError, findNearestWord } from "./config.ts";
import { getChallengeNumber, listContestedParts, listKeyParts, PART_KEYS } from "./part-keys.ts";
import { BACKSLASH_PROBLEM, findLine, parseSyntax } from "./syntax.ts";

export const ROOT_KEYS: readonly string[] = ["parts", "solutions", "$schema"];
export const ENTRY_KEYS: readonly string[] = ["module", "bin", "build", "args", "env"];

/**
 * Maps common wrong keys to the intended keys. These pairs differ too much for edit distance to suggest the
 * fix.
 */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ["rows", "parts"],
  ["challenges", "parts"],
  ["command", "bin"],
  ["run", "bin"],
  ["environment", "env"],
  ...PARTS.map(({ challenge, id }) => [challenge, getChallengeNumber(id)] as const),
]);

/** Matches variables that are clearly meant for shell expansion. Any other `$` may be a literal character. */
const FOLDER_VARIABLE = /\$\{?(PWD|HOME|PATH)\b\}?/;

class Mistake extends Error {
  readonly offset: number;

  constructor(node: Node, problem: string) {
    super(problem);
    this.offset = node.offset;
  }
}

/**
 * Returns null if the file is empty or contains a test result. Both happen when the user redirects output
 * with `--json > glomers.json`.
 *
 * @throws {OptionError} with the line of the first mistake
 */
export function parseConfig(text: string): Config | null {
  const root = parseSyntax(text);
  if (root === undefined || findNodeAtLocation(root, ["exitCode"]) !== undefined) return null;
  try {
    return readRoot(root, text);
  } catch (error) {
    if (!(error instanceof Mistake)) throw error;
    throw createConfigError(findLine(text, error.offset), error.message);
  }
}

function readRoot(root: Node, text: string): Config {
  const example = '{ "1": { "bin": "./echo" } }';
  const fields = readObject(root, `{ "parts": ${example} }`, ROOT_KEYS);
  const solutions = fields.get("solutions");
  if (solutions !== undefined && solutions.type !== "boolean")
    throw new Mistake(solutions, "Expected true or false.");
  const isSolutions = solutions?.value === true;
  const table = fields.get("parts");
  if (table === undefined) throw new Mistake(root, `Expected "parts": ${example}.`);
  const parts = new Map<string, ConfigEntry>();
  for (const [key, node] of readObject(table, example, null)) {
    checkPartKey(key, node.parent ?? node, parts);
    const options = readEntry(node, isSolutions ? ["module", "args"] : ENTRY_KEYS);
    parts.set(key, { options, line: findLine(text, node.offset) });
  }
  return { parts, isSolutions };
}

function checkPartKey(key: string, property: Node, earlier: Config["parts"]): void {
  if (key === "") throw new Mistake(property, 'Fill in the parts that this program solves, such as "3a".');
  if (listKeyParts(key).length === 0) {
    const advice = `${adviseOnKey(key, PART_KEYS)} A key may also be a range or a list, such as "3a-3c" or "5b 5c".`;
    throw new Mistake(property, `Unknown key ${JSON.stringify(key)}. ${advice}`);
  }
  for (const [otherKey, { line }] of earlier) {
    const [id] = listContestedParts(key, otherKey);
    if (id === undefined) continue;
    const keys = `${JSON.stringify(key)} and ${JSON.stringify(otherKey)} in line ${line}`;
    throw new Mistake(property, `${keys} both include ${id}, and neither is narrower. Take it out of one.`);
  }
}

function readEntry(node: Node, knownKeys: readonly string[]): Subject {
  const { bin, module, build, args, env } = Object.fromEntries(
    readObject(node, '{ "bin": "./echo" }', knownKeys),
  );
  const program = bin ?? module;
  if (program === undefined || (bin !== undefined && module !== undefined)) {
    throw new Mistake(node, 'Expected either "bin", which runs in real time, or "module", in virtual time.');
  }
  return {
    kind: bin === undefined ? "module" : "bin",
    file: bin === undefined ? readCommand(program) : readBin(bin),
    args: args === undefined ? [] : readArguments(args),
    ...(build !== undefined && { build: readBuild(build) }),
    ...(env !== undefined && { env: readVariables(env) }),
  };
}

function readCommand(node: Node): string {
  const command = readString(node);
  // Catch Windows paths such as "bin\node", where JSON reads `\n` as a line break.
  if (/\p{Cc}/u.test(command)) throw new Mistake(node, BACKSLASH_PROBLEM);
  if (command.trim() === "")
    throw new Mistake(node, "Expected a path or a command, but the string is empty. Fill it in.");
  return toForwardSlashes(command);
}

function readBin(node: Node): string {
  const command = readCommand(node);
  if (!command.startsWith("$")) return command;
  const wrapped = JSON.stringify(wrapInShell(`exec ${command}`));
  throw new Mistake(
    node,
    `The program does not run in a shell, but $ needs one. Write:\n  "bin": ${wrapped}`,
  );
}

function readBuild(node: Node): string {
  if (node.value === "")
    throw new Mistake(
      node,
      'Fill in the command that builds the program, or delete "build" if there is none.',
    );
  const command = readCommand(node);
  if (hasOpenQuote(command)) throw new Mistake(node, "A quote in the build is not closed.");
  const syntax = findShellSyntax(command);
  if (syntax === undefined) return command;
  throw new Mistake(
    node,
    `The build does not run in a shell, but ${syntax} needs one. Write:\n  "build": ${JSON.stringify(wrapInShell(command))}`,
  );
}

function readArguments(node: Node): readonly string[] {
  if (node.type !== "array") throw new Mistake(node, 'Expected a list, such as ["--interval", "500"].');
  return (node.children ?? []).map(readString);
}

function readVariables(node: Node): Readonly<Record<string, string>> {
  const variables = [...readObject(node, '{ "INTERVAL": "500" }', null)];
  for (const [name, value] of variables) {
    if (!/^[^=\0]+$/.test(name))
      throw new Mistake(value, `${JSON.stringify(name)} is not a valid variable name.`);
    const [variable] = FOLDER_VARIABLE.exec(readString(value)) ?? [];
    if (variable === undefined) continue;
    const wrapped = JSON.stringify(wrapInShell(`${name}=${readString(value)} exec PROGRAM`));
    throw new Mistake(
      value,
      `No shell expands ${variable} in "env". Set it in the command:\n  "bin": ${wrapped}`,
    );
  }
  return Object.fromEntries(variables.map(([name, value]) => [name, readString(value)]));
}

function readString(node: Node): string {
  const value: unknown = node.value;
  if (value === undefined || value === null) throw new Mistake(node, "Expected a string.");
  if (typeof value !== "string") throw new Mistake(node, `Expected a string. Did you mean "${value}"?`);
  if (value.includes("\0")) throw new Mistake(node, "A program cannot be given the character U+0000.");
  return value;
}

/** @param knownKeys - null if any key will do */
function readObject(
  node: Node,
  example: string,
  knownKeys: readonly string[] | null,
): ReadonlyMap<string, Node> {
  if (node.type !== "object") throw new Mistake(node, `Expected an object, such as ${example}.`);
  const fields = new Map<string, Node>();
  for (const property of node.children ?? []) {
    const [name, value] = property.children ?? [];
    if (name === undefined || value === undefined) continue;
    const key = String(name.value);
    if (fields.has(key)) throw new Mistake(name, `${JSON.stringify(key)} occurs twice. Delete one.`);
    if (knownKeys !== null && !knownKeys.includes(key)) {
      throw new Mistake(name, `Unknown key ${JSON.stringify(key)}. ${adviseOnKey(key, knownKeys)}`);
    }
    fields.set(key, value);
  }
  return fields;
}

function adviseOnKey(key: string, knownKeys: readonly string[]): string {
  if (knownKeys === ROOT_KEYS && listKeyParts(key).length > 0) return 'It belongs inside "parts".';
  const nearest = findNearestWord(SYNONYMS.get(key) ?? key, knownKeys);
  const list = `The keys here are ${knownKeys.join(", ")}.`;
  return nearest === undefined ? list : `Did you mean "${nearest}"? ${list}`;
}
