/**
 * Exports a module's declarations through getters, so that the bindings are live. Sucrase would assign them
 * instead, and of `export const a = 1, b = 2` only the first.
 */
import { type Declaration, type Pattern, parse } from "acorn";

/** Returns the module without `export` before its declarations. Every line keeps its number. */
export function hoistExports(code: string): string {
  const { body } = parse(code, {
    ecmaVersion: "latest",
    sourceType: "module",
    allowReturnOutsideFunction: true,
  });
  const names: string[] = [];
  let rewritten = code;
  for (const statement of body) {
    if (statement.type !== "ExportNamedDeclaration" || !statement.declaration) continue;
    names.push(...listDeclaredNames(statement.declaration));
    // The semicolon ends a previous statement that relied on the keyword for that.
    const blank = ";".padEnd("export".length);
    rewritten = rewritten.slice(0, statement.start) + blank + rewritten.slice(statement.start + blank.length);
  }
  const getters = names.map((name) => `${name}: { enumerable: true, get: () => ${name} }`);
  return `globalThis.Object.defineProperties(exports, { ${getters.join(", ")} }); ${rewritten}`;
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
