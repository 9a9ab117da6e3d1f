/**
 * Exports a module's declarations through getters, so that the bindings are live. Sucrase would assign them
 * instead, and of `export const a = 1, b = 2` only the first.
 */
import { type Declaration, type Pattern, parse } from "acorn";

/** Returns the module without `export` before its declarations. Every line keeps its number. */
export function hoistExports(code: string): string {
  const declarations = listExportedDeclarations(code);
  let rewritten = code;
  for (const { start } of declarations) {
    // The semicolon ends a previous statement that relied on the keyword for that.
    const blank = ";".padEnd("export".length);
    rewritten = rewritten.slice(0, start) + blank + rewritten.slice(start + blank.length);
  }
  const names = declarations.flatMap((declaration) => declaration.names);
  const getters = names.map((name) => `${name}: { enumerable: true, get: () => ${name} }`);
  return `globalThis.Object.defineProperties(exports, { ${getters.join(", ")} }); ${rewritten}`;
}

/** Lists the statements such as `export const a = 1`, with their offsets in the code. */
export function listExportedDeclarations(
  code: string,
): { readonly start: number; readonly names: string[] }[] {
  const { body } = parse(code, {
    ecmaVersion: "latest",
    sourceType: "module",
    allowReturnOutsideFunction: true,
  });
  return body.flatMap((statement) =>
    statement.type === "ExportNamedDeclaration" && statement.declaration
      ? { start: statement.start, names: listDeclaredNames(statement.declaration) }
      : [],
  );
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
