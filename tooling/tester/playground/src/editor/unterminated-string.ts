/**
 * Finds a string without its closing quote. Sucrase lets a string continue past the end of its line, so it
 * would report an error on a later line, or none.
 */
import type { SyntaxNode, Tree } from "@lezer/common";

const TERMINATED_STRING = /^(["'])(?:[^\\]|\\.)*\1$/s;

export function findUnterminatedString(tree: Tree, source: string): SyntaxNode | null {
  const cursor = tree.cursor();
  while (cursor.next()) {
    if (isUnterminated(cursor.node, source)) return cursor.node;
  }
  return null;
}

function isUnterminated(node: SyntaxNode, source: string): boolean {
  if (node.name === "String") return !TERMINATED_STRING.test(source.slice(node.from, node.to));
  // An unterminated template extends to the end of the file, where the parser adds an error node.
  return node.name === "TemplateString" && node.to === source.length && node.lastChild?.type.isError === true;
}
