/**
 * Moves a module's imports and exports before its first statement, because ES modules are linked before they run.
 *
 * We export local bindings through getters, so that importers see later changes. Sucrase would use
 * assignments instead, and would miss `b` in `export const a = 1, b = 2`.
 */
import {
  type Declaration,
  type Identifier,
  type Literal,
  type Pattern,
  type Program,
  parse,
  tokenizer,
} from "acorn";
import { IMPORTS_END, IMPORTS_START, MODULE_HELPERS } from "../run/program.ts";

type Statement = Program["body"][number];

/** An `export` statement without a `from` clause. */
interface LocalExport {
  /** The end offset of the text to remove. In `export const a = 1`, only `export` is removed. */
  readonly end: number;
  readonly bindings: readonly { readonly exported: string; readonly local: string }[];
}

/**
 * Preserves the line and column of every statement that stays in place. Only the columns on line 1 shift,
 * because the hoisted code is inserted there.
 */
export function hoistExports(code: string): string {
  const imports: string[] = [];
  const getters: string[] = [];
  let body = "";
  function remove(start: number, end: number): void {
    // Leave a semicolon, in case the previous statement relied on automatic semicolon insertion.
    body += `${code.slice(body.length, start)};${code.slice(start + 1, end).replace(/./g, " ")}`;
  }
  for (const statement of parseModule(code)) {
    if ("source" in statement && statement.source) {
      imports.push(`${toOneLine(code.slice(statement.start, statement.end))};`);
      remove(statement.start, statement.end);
      continue;
    }
    const localExport = readLocalExport(statement);
    if (localExport === null) continue;
    for (const { exported, local } of localExport.bindings) {
      getters.push(`${JSON.stringify(exported)}: { enumerable: true, get: () => ${local} }`);
    }
    remove(statement.start, localExport.end);
  }
  body += code.slice(body.length);
  const exports = `globalThis.Object.defineProperties(${MODULE_HELPERS.exports}, { ${getters.join(", ")} });`;
  return `${exports} ${IMPORTS_START} ${imports.join(" ")} ${IMPORTS_END} ${body}`;
}

/** Lists the names under which the module exports its own bindings. */
export function listLocalExports(code: string): string[] {
  return parseModule(code)
    .flatMap((statement) => readLocalExport(statement)?.bindings ?? [])
    .map(({ exported }) => exported);
}

function parseModule(code: string): readonly Statement[] {
  return parse(code, { ecmaVersion: "latest", sourceType: "module", allowReturnOutsideFunction: true }).body;
}

/** Drops the statement's comments and line breaks. */
function toOneLine(statement: string): string {
  const tokens = [...tokenizer(statement, { ecmaVersion: "latest" })];
  return tokens.map(({ start, end }) => statement.slice(start, end)).join(" ");
}

/** Returns null if the statement is not a local export, or is an anonymous default export. */
function readLocalExport(statement: Statement): LocalExport | null {
  if (statement.type === "ExportDefaultDeclaration") {
    const { declaration } = statement;
    if (declaration.type !== "FunctionDeclaration" || !declaration.id) return null;
    return { end: declaration.start, bindings: [{ exported: "default", local: declaration.id.name }] };
  }
  if (statement.type !== "ExportNamedDeclaration" || statement.source) return null;
  const { declaration, specifiers } = statement;
  if (declaration) {
    const bindings = listDeclaredNames(declaration).map((name) => ({ exported: name, local: name }));
    return { end: declaration.start, bindings };
  }
  const bindings = specifiers.map(({ exported, local }) => ({
    exported: getName(exported),
    local: getName(local),
  }));
  return { end: statement.end, bindings };
}

function getName(node: Identifier | Literal): string {
  return node.type === "Identifier" ? node.name : String(node.value);
}

function listDeclaredNames(declaration: Declaration): string[] {
  if (declaration.type !== "VariableDeclaration") return [declaration.id.name];
  return declaration.declarations.flatMap(({ id }) => listBoundNames(id));
}

export function listBoundNames(pattern: Pattern | null): string[] {
  switch (pattern?.type) {
    case "Identifier":
      return [pattern.name];
    case "ArrayPattern":
      return pattern.elements.flatMap(listBoundNames);
    case "ObjectPattern":
      return pattern.properties.flatMap((entry) =>
        listBoundNames(entry.type === "Property" ? entry.value : entry),
      );
    case "RestElement":
      return listBoundNames(pattern.argument);
    case "AssignmentPattern":
      return listBoundNames(pattern.left);
    default:
      return [];
  }
}
