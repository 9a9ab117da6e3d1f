/** Renders the hook calls that identify the state that a statement accesses. */
import type { AnyNode } from "acorn";
import { findTarget, getPropertyName, listHead, listNodes } from "./describe-statement.ts";
import { HOOKS_GLOBAL } from "./hooks.ts";
import type { StaticAccess } from "./list-accesses.ts";
import { findOwner, nameCall, type Scope } from "./scopes.ts";

/** Globals that hold none of the node's state. */
const BUILT_IN = /^(Array|console|Date|JSON|Map|Math|Number|Object|process|Promise|Set|String|undefined)$/;

/** Renders code that re-reads a variable or property. Returns null if that could have side effects. */
export function renderPath(node: AnyNode): string | null {
  if (node.type === "Identifier") return node.name;
  if (node.type === "ThisExpression") return "this";
  if (node.type === "Literal") return node.raw ?? null;
  if (node.type !== "MemberExpression") return null;
  const object = renderPath(node.object);
  const key = node.computed ? renderPath(node.property) : JSON.stringify(getPropertyName(node));
  if (object === null || key === null) return null;
  // Skip keys that depend on the object, since `log[log.length] = record` changes its own key.
  if (node.computed && listNodes([node.property]).some((part) => renderPath(part) === object)) return null;
  if (node.property.type === "PrivateIdentifier") return `${object}.#${node.property.name}`;
  return `${HOOKS_GLOBAL}.peek(${object}, ${key})`;
}

/**
 * Returns one call of the `access` hook (see `hooks.ts`), or none if the access cannot reach shared state.
 */
export function renderAccess({ kind, root, keys }: StaticAccess, scope: Scope): string[] {
  const variable = renderPath(root) ?? "";
  function renderHook(name: string, owner: string, value: string, rest = keys): string[] {
    const parts = [owner, value, ...rest.map(renderKey)];
    return [`${nameCall(scope)}.access("${kind}", "${name}", () => [${parts}])`];
  }

  // A private field is like a variable that its object owns.
  const [first] = keys;
  if (typeof first === "object" && first.type === "PrivateIdentifier") {
    return renderHook(first.name, variable, `${variable}.#${first.name}`, keys.slice(1));
  }
  const declaringScope = root.type === "ThisExpression" ? scope : findOwner(variable, scope);
  // A module's variable has no owner.
  if (declaringScope === null) return BUILT_IN.test(variable) ? [] : renderHook(variable, "null", variable);
  // A closure's variable belongs to one call of the outer function.
  if (declaringScope !== scope) return renderHook(variable, nameCall(declaringScope), variable);
  // A local variable is not shared, but the object that it refers to may be.
  const touchesOnlyVariable = keys.length === 0 && (kind === "assign" || kind === "refer");
  return touchesOnlyVariable ? [] : renderHook("", "null", variable);
}

function renderKey(key: AnyNode | string): string {
  return typeof key === "string" ? JSON.stringify(key) : (renderPath(key) ?? `${HOOKS_GLOBAL}.unknown`);
}

/**
 * Returns the operand that a statement evaluates last before it writes, such as `await load()` in
 * `logs.set(key, await load())`. Returns null unless other code can run before the write.
 */
export function findLastOperand(statement: AnyNode): AnyNode | null {
  const write = listNodes(listHead(statement)).findLast((node) => findTarget(node) !== null);
  let operands: readonly AnyNode[] = [];
  if (write?.type === "AssignmentExpression") operands = [write.right];
  if (write?.type === "CallExpression") operands = write.arguments;
  const last = operands.at(-1);
  const runsCode = listNodes(operands).some(
    ({ type }) => type === "CallExpression" || type === "AwaitExpression",
  );
  if (last === undefined || !runsCode) return null;
  return last.type === "SpreadElement" ? last.argument : last;
}
