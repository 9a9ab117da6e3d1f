/** Analyses a statement for the recorder: what it does, and which node state it reads and writes. */

import type { Statement } from "@gossip-glomers/host/record/drafts";
import type { LineAction } from "@gossip-glomers/trace";
import type { AnyNode, Function as FunctionNode } from "acorn";
import { base, full, make } from "acorn-walk";
import { listBoundNames } from "../build/hoist-exports.ts";

/** Methods that mutate arrays, maps and sets. */
const MUTATOR = /^(add|clear|delete|fill|pop|push|reverse|set|shift|sort|splice|unshift)$/;

/** The methods that return the entry of a map. */
export const LOOKUP: RegExp = /^get(OrInsert(Computed)?)?$/;

/** The methods that pick or combine values. */
const SELECTOR = /^(at|concat|filter|find\w*|flatMap|get|has|includes|indexOf|map|max|min|reduce|slice)$/;

/** Matches the dotted name of a function that logs, such as `console.error` or `node.log.info`. */
const LOG_FUNCTION =
  /^(console\.(error|warn|debug)|process\.stderr\.write|(\w+\.)*log(ger)?\.(debug|info|warn|error))$/;

const JUMPS: readonly string[] = ["ReturnStatement", "ThrowStatement", "BreakStatement", "ContinueStatement"];

const SKIP_FUNCTIONS = make({ Function() {}, Class() {} }, base);

/** Maps a function's local variables to their initializers. */
export type Locals = ReadonlyMap<string, AnyNode | null>;

export function findLocals({
  params,
  body,
}: Pick<FunctionNode, "params"> & { readonly body: AnyNode }): Locals {
  const locals = new Map<string, AnyNode | null>(params.flatMap(listBoundNames).map((name) => [name, null]));
  for (const node of listNodes([body])) {
    if (node.type !== "VariableDeclarator") continue;
    for (const name of listBoundNames(node.id)) locals.set(name, node.init ?? null);
  }
  return locals;
}

export function isAwaiting(statement: AnyNode): boolean {
  return listNodes([statement]).some(
    (node) => node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await),
  );
}

/** Lists AST nodes, innermost first, without descending into functions. */
export function listNodes(roots: readonly AnyNode[]): AnyNode[] {
  const nodes: AnyNode[] = [];
  for (const root of roots) full(root, (node) => nodes.push(node), SKIP_FUNCTIONS);
  return nodes;
}

/** Returns a statement's own expressions, excluding nested statements, which are recorded separately. */
export function listHead(statement: AnyNode): AnyNode[] {
  switch (statement.type) {
    case "IfStatement":
    case "WhileStatement":
    case "DoWhileStatement":
      return [statement.test];
    case "ForStatement":
      return [statement.init, statement.test].flatMap((part) => part ?? []);
    case "ForInStatement":
    case "ForOfStatement":
      return [statement.left, statement.right];
    case "SwitchStatement":
      return [statement.discriminant];
    case "CatchClause":
      return [];
    default:
      return [statement];
  }
}

/** Returns the expressions that a statement assigns to, or whose contents it changes. */
export function listTargets(statement: AnyNode): AnyNode[] {
  return listNodes(listHead(statement)).flatMap((node) => findTarget(node) ?? []);
}

/** If the AST node itself writes, returns the expression that it assigns, deletes or mutates. */
export function findTarget(node: AnyNode): AnyNode | null {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type === "UpdateExpression") return node.argument;
  if (node.type === "UnaryExpression" && node.operator === "delete") return node.argument;
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return null;
  const { object } = node.callee;
  const method = getPropertyName(node.callee);
  if (object.type === "Identifier" && object.name === "Object" && method === "assign")
    return node.arguments[0] ?? null;
  return MUTATOR.test(method) ? object : null;
}

/** Returns the names of the variables that a statement declares. */
export function listDeclared(statement: AnyNode): string[] {
  if (statement.type === "CatchClause") return listBoundNames(statement.param ?? null);
  const nodes = listNodes(listHead(statement));
  return nodes.flatMap((node) => (node.type === "VariableDeclarator" ? listBoundNames(node.id) : []));
}

/** @param statement - may be the expression that an arrow function returns */
export function describeStatement(
  statement: AnyNode,
  locals: Locals,
): Omit<Statement, "file" | "line" | "lastLine"> {
  const nodes = listNodes(listHead(statement));
  const reads = nodes.flatMap((node) => nameState(node, locals) ?? []);
  const writes = listTargets(statement).flatMap((target) => {
    const isReassigned = nodes.some((node) => node.type !== "CallExpression" && findTarget(node) === target);
    const isLocal = target.type === "Identifier" && isReassigned && locals.has(target.name);
    return isLocal ? [] : (nameContainer(target, locals) ?? []);
  });
  return {
    role: isLogging(statement) || isDispatch(statement) ? "minor" : "normal",
    action: chooseAction(statement, nodes),
    reads: [...new Set(reads)],
    writes,
    declares: listDeclared(statement),
  };
}

function isLogging(statement: AnyNode): boolean {
  const call = statement.type === "ExpressionStatement" ? statement.expression : statement;
  return call.type === "CallExpression" && LOG_FUNCTION.test(toDottedName(call.callee) ?? "");
}

/** Whether a statement branches on a message type, as in `switch (body.type)` or `if (type === "read")`. */
function isDispatch(statement: AnyNode): boolean {
  if (statement.type === "SwitchStatement") return isMessageType(statement.discriminant);
  if (statement.type !== "IfStatement") return false;
  const { test } = statement;
  if (test.type !== "BinaryExpression") return isMessageType(test);
  const isEquality = test.operator === "===" || test.operator === "==";
  const isString = test.right.type === "Literal" && typeof test.right.value === "string";
  return isEquality && isString && isMessageType(test.left);
}

function isMessageType(node: AnyNode): boolean {
  return toDottedName(node)?.split(".").at(-1) === "type";
}

/** Returns `a.b.c` for a chain of named properties, and null for any other expression. */
function toDottedName(node: AnyNode): string | null {
  if (node.type === "Identifier") return node.name;
  if (node.type === "ThisExpression") return "this";
  if (node.type === "ChainExpression") return toDottedName(node.expression);
  if (node.type !== "MemberExpression" || node.computed) return null;
  const object = toDottedName(node.object);
  return object === null ? null : `${object}.${getPropertyName(node)}`;
}

/** Returns `total` for a non-local variable, `.total` for a property, and otherwise null. */
function nameState(node: AnyNode, locals: Locals): string | null {
  if (node.type === "Identifier") return locals.has(node.name) ? null : node.name;
  return getPropertyName(node) === "" ? null : `.${getPropertyName(node)}`;
}

/** Returns `logs` for `logs[key]`, `logs.get(key)`, or a local variable initialized to either. */
function nameContainer(node: AnyNode, locals: Locals): string | null {
  switch (node.type) {
    case "Identifier": {
      const initial = locals.get(node.name);
      return initial && initial.end <= node.start ? nameContainer(initial, locals) : nameState(node, locals);
    }
    case "MemberExpression": {
      const initial = node.object.type === "Identifier" ? locals.get(node.object.name) : null;
      // An object that this function has just created is not node state.
      if (initial?.type === "ObjectExpression") return null;
      return nameState(node, locals) ?? nameContainer(node.object, locals);
    }
    case "CallExpression":
      if (node.callee.type !== "MemberExpression" || !LOOKUP.test(getPropertyName(node.callee))) return null;
      return nameContainer(node.callee.object, locals);
    case "LogicalExpression":
    case "AssignmentExpression":
      return nameContainer(node.left, locals);
    default:
      return null;
  }
}

/** Returns the `b` of `a.b`, and "" for any other node. */
export function getPropertyName(node: AnyNode): string {
  return node.type === "MemberExpression" && !node.computed && "name" in node.property
    ? node.property.name
    : "";
}

function chooseAction(statement: AnyNode, nodes: readonly AnyNode[]): LineAction {
  if (statement.type === "IfStatement") {
    const { consequent } = statement;
    const last = consequent.type === "BlockStatement" ? consequent.body.at(-1) : consequent;
    return JUMPS.includes(last?.type ?? "") ? "guard" : "branch";
  }
  if (statement.type === "SwitchStatement") return "branch";
  if (statement.type === "CatchClause") return "check";
  if (/^(For|While|DoWhile)/.test(statement.type)) return "loop";
  if (nodes.some(isComputation)) return "compute";
  if (JUMPS.includes(statement.type)) return "jump";
  return nodes.some(({ type }) => type === "CallExpression") ? "call" : "copy";
}

/** Whether an AST node computes a value, selects a value from a collection, or overwrites a value. */
function isComputation(node: AnyNode): boolean {
  switch (node.type) {
    case "BinaryExpression":
    case "ConditionalExpression":
    case "LogicalExpression":
    case "UnaryExpression":
      return true;
    case "MemberExpression":
      return node.computed ? node.property.type !== "Literal" : /^(length|size)$/.test(getPropertyName(node));
    case "CallExpression":
      return SELECTOR.test(getPropertyName(node.callee)) || findTarget(node) !== null;
    default:
      return findTarget(node)?.type === "Identifier";
  }
}
