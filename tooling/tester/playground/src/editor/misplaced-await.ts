/**
 * Finds an `await` outside an async function. Sucrase lets it through, and Safari then reports only an
 * "unexpected identifier".
 */
import type { SyntaxNode, Tree } from "@lezer/common";

export const MISPLACED_AWAIT_ERROR = "`await` works only in a function that is marked `async`";

const FUNCTIONS = new Set([
  "ArrowFunction",
  "FunctionDeclaration",
  "FunctionExpression",
  "MethodDeclaration",
]);

export function findMisplacedAwait(tree: Tree): SyntaxNode | null {
  const cursor = tree.cursor();
  while (cursor.next()) {
    if (cursor.name === "AwaitExpression" && !isInAsyncFunction(cursor.node)) return cursor.node;
  }
  return null;
}

function isInAsyncFunction(node: SyntaxNode): boolean {
  return Boolean(findEnclosingFunction(node)?.getChild("async"));
}

export function findEnclosingFunction(node: SyntaxNode): SyntaxNode | null {
  for (let ancestor = node.parent; ancestor !== null; ancestor = ancestor.parent) {
    const isObjectMethod = ancestor.name === "Property" && ancestor.getChild("ParamList") !== null;
    if (isObjectMethod || FUNCTIONS.has(ancestor.name)) return ancestor;
  }
  return null;
}
