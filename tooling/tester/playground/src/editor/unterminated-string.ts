/**
 * Finds a string without its closing quote. Sucrase lets a string continue past the end of its line, so it would
 * report an error on a later line, or none.
 */
import type { SyntaxNode, Tree } from "@lezer/common";

const TERMINATED_STRING = /^(["'])(?:[^\\]|\\.)*\1$/s;

export function findUnterminatedString(tree: Tree, source: string): SyntaxNode | null {
  const cursor = tree.cursor();
  while (cursor.next()) {
    const isUnterminated =
      cursor.name === "String"
        ? !TERMINATED_STRING.test(source.slice(cursor.from, cursor.to))
        : cursor.name === "TemplateString" &&
          cursor.to === source.length &&
          cursor.node.lastChild?.type.isError;
    if (isUnterminated) return cursor.node;
  }
  return null;
}
