/**
 * Finds syntax that the CLI supports and the playground does not. Without this check, Sucrase would silently
 * drop a namespace's values, and the other cases would fail with an unhelpful browser error.
 */
import type { SyntaxNode, Tree } from "@lezer/common";
import { findEnclosingFunction } from "./misplaced-await.ts";

export interface MissingSyntax {
  readonly node: SyntaxNode;
  readonly error: string;
}

/** A namespace that contains only these has no runtime value, so it is safe to drop. */
const TYPE_DECLARATIONS = new Set(["TypeAliasDeclaration", "InterfaceDeclaration", "AmbientDeclaration"]);

export function findMissingSyntax(tree: Tree): MissingSyntax | null {
  const cursor = tree.cursor();
  // Skip the children of `declare`, which are only types.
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
