/**
 * Compiles a user's JavaScript or TypeScript to instrumented CommonJS.
 *
 * Line numbers are preserved, and the code reports the lines that it reaches. That lets the worker trace a
 * message to the line that sent it, and stop an endless loop. `worker/load-module.ts` defines the probes:
 *
 *     send(a, b)       becomes  send(a, $at(16,b))
 *     return b         becomes  return $at(16,b)
 *     while (a) { … }  becomes  while (a) {$loop(16); … }
 *     catch { … }      becomes  catch($error) {$caught($error); … }
 *     a.catch(b)       becomes  a.catch($at(16,$catching(b)))
 *     typeof Buffer    becomes  typeof $optional(Buffer)
 *     node.rpc(a);     becomes  node.rpc(a).catch(() => $unawaited(16));   but only inside `try`
 *
 * `$at` wraps a call's last argument, so it runs after any nested call and immediately before the call
 * itself.
 */

import type { SyntaxNode, Tree } from "@lezer/common";
import { parser } from "@lezer/javascript";
import { transform } from "sucrase";
import { isSubjectOfFeatureTest } from "./feature-tests.ts";
import { findMisplacedAwait, MISPLACED_AWAIT_ERROR } from "./misplaced-await.ts";
import { findMissingSyntax } from "./missing-syntax.ts";
import { findUnterminatedString } from "./unterminated-string.ts";

const typescriptParser = parser.configure({ dialect: "ts" });

export type CompileResult =
  | { readonly ok: true; readonly code: string }
  | { readonly ok: false; readonly error: string; readonly line: number };

/** Sucrase ends its messages with `(line:column)`. */
const SUCRASE_ERROR = /^(?:Error transforming [^:]*: )?(.*) \((\d+):\d+\)$/;

export function compile(source: string): CompileResult {
  try {
    const tree = typescriptParser.parse(source);
    const unterminated = findUnterminatedString(tree, source);
    if (unterminated !== null) {
      return { ok: false, error: "This string has no closing quote", line: getLine(unterminated, source) };
    }
    const { code } = transform(instrument(source, tree), { transforms: ["typescript", "imports"] });
    const missing = findMissingSyntax(tree);
    if (missing !== null) return { ok: false, error: missing.error, line: getLine(missing.node, source) };
    const misplacedAwait = findMisplacedAwait(tree);
    if (misplacedAwait === null) return { ok: true, code };
    return { ok: false, error: MISPLACED_AWAIT_ERROR, line: getLine(misplacedAwait, source) };
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const [, description = message, line = "1"] = SUCRASE_ERROR.exec(message) ?? [];
    return { ok: false, error: description, line: Number(line) };
  }
}

function instrument(source: string, tree: Tree): string {
  let output = "";
  let copiedUpTo = 0;
  // The tree is walked in source order, so the offsets never decrease.
  const insert = (offset: number, text: string | null): void => {
    if (text === null) return;
    output += source.slice(copiedUpTo, offset) + text;
    copiedUpTo = offset;
  };
  tree.iterate({
    enter: ({ node }) => insert(node.from, getPrefix(node, source)),
    leave: ({ node }) => insert(node.to, getSuffix(node, source)),
  });
  return output + source.slice(copiedUpTo);
}

/** Returns the text to insert before a node, if any. */
function getPrefix(node: SyntaxNode, source: string): string | null {
  if (isSubjectOfFeatureTest(node, source)) return "$optional(";
  if (isCatchCallback(node, source)) return `$at(${getLine(node, source)},$catching(`;
  // The space keeps the probe apart from the keyword in `return{ … }`.
  if (isLastArgument(node) || isReturnValue(node)) return ` $at(${getLine(node, source)},`;
  if (isLoopBodyWithoutBraces(node)) return `{$loop(${getLine(node, source)});`;
  return null;
}

/** Returns the text to insert after a node, if any. */
function getSuffix(node: SyntaxNode, source: string): string | null {
  if (isSubjectOfFeatureTest(node, source)) return ")";
  if (isCatchCallback(node, source)) return "))";
  if (isLastArgument(node) || isReturnValue(node)) return ")";
  if (isLoopBodyWithoutBraces(node)) return "}";
  if (isUnawaitedCallInTry(node) && source.startsWith("node.rpc(", node.from)) {
    return `.catch(() => $unawaited(${getLine(node, source)}))`;
  }
  const isCatchWithoutBinding = node.name === "catch" && node.nextSibling?.name === "Block";
  if (isCatchWithoutBinding) return "($error)";

  const block = node.name === "{" ? node.parent : null;
  if (block === null) return null;
  if (isLoopBody(block)) return `$loop(${getLine(node, source)});`;
  const errorName = findCaughtErrorName(block, source);
  return errorName === null ? null : `$caught(${errorName});`;
}

function getLine(node: SyntaxNode, source: string): number {
  return source.slice(0, node.from).split("\n").length;
}

/** Returns the variable of a `catch` block. Null for any other block, or if the error is destructured. */
function findCaughtErrorName(block: SyntaxNode, source: string): string | null {
  if (block.parent?.name !== "CatchClause") return null;
  if (block.prevSibling?.name === "catch") return "$error";
  const binding = block.parent.getChild("VariableDefinition");
  return binding === null ? null : source.slice(binding.from, binding.to);
}

/** Excludes the other children of a Lezer node: punctuation, comments and error markers. */
function isExpression({ name, type }: SyntaxNode): boolean {
  return /^\w/.test(name) && !type.isError && !name.endsWith("Comment");
}

function isLastArgument(node: SyntaxNode): boolean {
  const { parent } = node;
  const isInCall = parent?.name === "ArgList" && isCallOrThrow(parent.parent);
  if (!isInCall || !isExpression(node) || node.name === "Spread") return false;
  for (let next = node.nextSibling; next !== null; next = next.nextSibling) {
    if (isExpression(next)) return false;
  }
  return true;
}

/** Also matches `throw new RpcError(…)`, so that an error reply is attributed to that line. */
function isCallOrThrow(node: SyntaxNode | null): boolean {
  return (
    node?.name === "CallExpression" ||
    (node?.name === "NewExpression" && node.parent?.name === "ThrowStatement")
  );
}

function isCatchCallback(node: SyntaxNode, source: string): boolean {
  if (!isLastArgument(node)) return false;
  const method = node.parent?.prevSibling?.getChild("PropertyName");
  return method != null && source.slice(method.from, method.to) === "catch";
}

/** The operand of `return`, or the body of an arrow function without braces. */
function isReturnValue(node: SyntaxNode): boolean {
  const { name, parent } = node;
  if (!isExpression(node)) return false;
  if (parent?.name === "ReturnStatement") return name !== "return";
  return parent?.name === "ArrowFunction" && node.prevSibling?.name === "Arrow" && name !== "Block";
}

/** A call in a `try` block that discards its promise, so that `catch` never sees a rejection. */
function isUnawaitedCallInTry({ name, parent }: SyntaxNode): boolean {
  if (name !== "CallExpression" || parent?.name !== "ExpressionStatement") return false;
  const enclosingStatement = parent.parent?.parent;
  return Boolean(enclosingStatement?.getChild("CatchClause"));
}

const LOOP_STATEMENTS = new Set(["ForStatement", "WhileStatement", "DoStatement"]);

function isLoopBody(node: SyntaxNode): boolean {
  const { parent } = node;
  if (parent === null || !LOOP_STATEMENTS.has(parent.name) || node.type.isError) return false;
  // A lone semicolon is an empty body, unless it ends a `do` statement.
  const isStatement = node.type.is("Statement") || node.name === ";";
  return isStatement && (parent.name !== "DoStatement" || node.nextSibling !== null);
}

function isLoopBodyWithoutBraces(node: SyntaxNode): boolean {
  return node.name !== "Block" && isLoopBody(node);
}
