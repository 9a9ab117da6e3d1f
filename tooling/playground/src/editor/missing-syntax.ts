/**
 * Finds syntax that the terminal runs and the playground does not. Sucrase would silently drop a namespace's values,
 * and leave the rest to the browser, whose error names no reason.
 */
import type { SyntaxNode, Tree } from "@lezer/common";
import { findEnclosingFunction } from "./misplaced-await.ts";

export interface MissingSyntax {
  readonly node: SyntaxNode;
  readonly error: string;
}

/** A namespace with only these has no value, so nothing is lost with it. */
const TYPE_DECLARATIONS = new Set(["TypeAliasDeclaration", "InterfaceDeclaration", "AmbientDeclaration"]);

export function findMissingSyntax(tree: Tree): MissingSyntax | null {
  const cursor = tree.cursor();
  // The children of `declare` are only types.
  while (cursor.next(cursor.name !== "AmbientDeclaration")) {
    const error = describeMissingSyntax(cursor.node);
    if (error !== null) return { node: cursor.node, error };
  }
  return null;
}

function describeMissingSyntax(node: SyntaxNode): string | null {
  if (node.name === "NamespaceDeclaration" && declaresValue(node))
    return "The playground has no `namespace` with values. Move them out of it, or use an object";
  if (node.name === "await" && findEnclosingFunction(node) === null)
    return "The playground has no top-level `await`. Move it into an `async` function, such as a hook of `node.onInit`";
  if (node.name === "Decorator") return "The playground has no decorators";
  if (node.name === "ImportMeta") return "The playground has no `import.meta`";
  return null;
}

function declaresValue(statement: SyntaxNode): boolean {
  if (statement.name === "NamespaceDeclaration")
    return statement.getChild("Block")?.getChildren("Statement").some(declaresValue) ?? false;
  if (statement.name === "ExportDeclaration") return statement.getChildren("Statement").some(declaresValue);
  return !TYPE_DECLARATIONS.has(statement.name);
}
