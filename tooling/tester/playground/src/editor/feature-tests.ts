/**
 * Finds Node.js feature detection, as in `typeof Buffer` or `process.versions?.node`. Using a missing feature
 * stops the run, but a feature test must see `undefined`, so that the code's fallback runs.
 */
import type { SyntaxNode } from "@lezer/common";

const MISSING_GLOBAL = /^(global(This)?\??\.)?Buffer$/;

/** The playground has only some members of these objects. */
const PARTIAL_GLOBAL = /^(global(This)?\??\.)?(console|crypto|performance|process|process\.stderr)$/;

const NULLISH_COMPARISON = /^(null|undefined)\s*[!=]=|[!=]=\s*(null|undefined)$/;

/**
 * Whether `node` is the subject of a feature test, like `Buffer` in `typeof Buffer`, or `process` in
 * `process.versions?.node`.
 */
export function isSubjectOfFeatureTest(node: SyntaxNode, source: string): boolean {
  if (node.name !== "VariableName" && node.name !== "MemberExpression") return false;
  const text = readText(node, source);
  if (MISSING_GLOBAL.test(text)) return isTested(node, source);
  const { parent } = node;
  const isObject = parent?.name === "MemberExpression" && node.prevSibling === null;
  return isObject && PARTIAL_GLOBAL.test(text) && isTested(parent, source);
}

function isTested(node: SyntaxNode, source: string): boolean {
  const { parent } = node;
  const before = readText(node.prevSibling, source);
  const after = readText(node.nextSibling, source);
  if (after === "?.") return true;
  switch (parent?.name) {
    case "UnaryExpression":
      return before === "typeof" || before === "!";
    case "ConditionalExpression":
      return after === "?";
    case "ParenthesizedExpression":
      return parent.parent?.name === "IfStatement" || isTested(parent, source);
    case "BinaryExpression":
      if (isLogicalOperator(before)) return isTested(parent, source);
      return isLogicalOperator(after) || NULLISH_COMPARISON.test(readText(parent, source));
    default:
      return false;
  }
}

function isLogicalOperator(text: string): boolean {
  return text === "&&" || text === "||" || text === "??";
}

function readText(node: SyntaxNode | null, source: string): string {
  return node === null ? "" : source.slice(node.from, node.to);
}
