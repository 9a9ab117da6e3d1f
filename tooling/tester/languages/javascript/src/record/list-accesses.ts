/** Finds the variables, properties and collection entries that a statement reads and writes. */

import type { AccessKind } from "@gossip-glomers/host/record/drafts";
import type { AnyNode, CallExpression } from "acorn";
import { base, recursive } from "acorn-walk";
import { findTarget, getPropertyName, LOOKUP, listHead } from "./describe-statement.ts";

/** For `links.get(peer).queue`, the root is `links`, and the keys are `peer` and "queue". */
export interface StatePath {
  readonly root: AnyNode;
  /** A string is a property name. A node computes a key, or is a private member such as `this.#log`. */
  readonly keys: readonly (AnyNode | string)[];
}

export interface StaticAccess extends StatePath {
  readonly kind: AccessKind;
  /** The expression that makes the access. */
  readonly node: AnyNode;
}

/** The methods of maps and sets that access only the entry named by their first argument. */
const KEYED_METHODS: ReadonlyMap<string, AccessKind> = new Map([
  ["get", "read"],
  ["has", "read"],
  ["add", "change"],
  ["set", "assign"],
  ["delete", "assign"],
]);

export function listAccesses(statement: AnyNode): StaticAccess[] {
  const accesses: StaticAccess[] = [];
  const references = listReferences(statement);

  /** Adds an access of `target`. Returns false if `target` is not a path, as in `load().total`. */
  function add(kind: AccessKind, target: AnyNode, node: AnyNode, lastKeys: readonly AnyNode[] = []): boolean {
    const path = toPath(target);
    if (path === null) return false;
    const keys = [...path.keys, ...lastKeys];
    const isReference = kind === "read" && references.includes(node);
    accesses.push({ root: path.root, keys, node, kind: isReference ? "refer" : kind });
    return true;
  }

  /**
   * Adds the access that a method makes to its receiver. Returns false if the callee must still be visited.
   */
  function addCall(call: CallExpression): boolean {
    if (call.callee.type !== "MemberExpression") return call.callee.type === "Identifier";
    const method = getPropertyName(call.callee);
    const keyedKind = KEYED_METHODS.get(method);
    if (keyedKind !== undefined) return add(keyedKind, call.callee.object, call, call.arguments.slice(0, 1));
    const changed = findTarget(call);
    if (changed === null) return add("read", call.callee.object, call.callee);
    const isDiscarded = statement.type === "ExpressionStatement" && statement.expression === call;
    const clears = method === "clear" || (method === "splice" && call.arguments.length === 1 && isDiscarded);
    return add(clears ? "clear" : "change", changed, call);
  }

  for (const root of listHead(statement)) {
    recursive(root, null, {
      Function() {},
      Class() {},
      Identifier: (node) => void add("read", node, node),
      MemberExpression(node, state, visit) {
        if (!add("read", node, node)) base.MemberExpression?.(node, state, visit);
        else if (node.computed) visit(node.property, state);
      },
      CallExpression(node, state, visit) {
        if (!addCall(node)) visit(node.callee, state);
        for (const argument of node.arguments) visit(argument, state);
      },
      AssignmentExpression(node, state, visit) {
        if (node.operator !== "=") add("read", node.left, node.left);
        visit(node.right, state);
        add(getPropertyName(node.left) === "length" ? "clear" : "assign", node.left, node);
      },
      UpdateExpression: (node) => void add("change", node.argument, node),
      UnaryExpression(node, state, visit) {
        if (node.operator === "delete") add("assign", node.argument, node);
        else visit(node.argument, state);
      },
    });
  }
  return accesses;
}

/**
 * Returns the expressions whose values the statement only aliases or returns, as in `const log = logs[key]`.
 */
function listReferences(statement: AnyNode): AnyNode[] {
  if (statement.type === "VariableDeclaration")
    return statement.declarations.flatMap(({ init }) => init ?? []);
  return statement.type === "ReturnStatement" && statement.argument ? [statement.argument] : [];
}

/** Returns null if the expression does not start at a variable, or calls anything but a map lookup. */
function toPath(node: AnyNode): StatePath | null {
  switch (node.type) {
    case "Identifier":
    case "ThisExpression":
      return { root: node, keys: [] };
    case "ChainExpression":
      return toPath(node.expression);
    case "AssignmentExpression":
    case "LogicalExpression":
      return toPath(node.left);
    case "MemberExpression":
      if (node.property.type === "PrivateIdentifier") return extend(node.object, node.property);
      // The size of a collection depends on all its entries.
      if (/^(length|size)$/.test(getPropertyName(node))) return toPath(node.object);
      return extend(node.object, node.computed ? node.property : getPropertyName(node));
    case "CallExpression": {
      const [key] = node.arguments;
      if (node.callee.type !== "MemberExpression" || key === undefined) return null;
      return LOOKUP.test(getPropertyName(node.callee)) ? extend(node.callee.object, key) : null;
    }
    default:
      return null;
  }
}

function extend(object: AnyNode, key: AnyNode | string): StatePath | null {
  const path = toPath(object);
  return path && { root: path.root, keys: [...path.keys, key] };
}
