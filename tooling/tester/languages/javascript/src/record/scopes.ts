/** Describes the functions of a module for the instrumenter. */
import type { AnyNode, Function as FunctionNode, Program } from "acorn";
import { full } from "acorn-walk";
import { getPropertyName, type Locals, listNodes } from "./describe-statement.ts";
import { HOOKS_GLOBAL } from "./hooks.ts";

/**
 * The function that encloses an AST node. Top-level code has no scope and is not recorded, because it runs
 * before any message. The exception is a top-level loop that awaits, such as a stdin loop. We treat that loop
 * as an `async` function.
 */
export interface Scope {
  readonly outer: Scope | null;
  readonly depth: number;
  readonly locals: Locals;
  readonly node: Pick<AnyNode, "start" | "loc">;
  /** The function's body. Absent for a top-level loop. */
  readonly body?: AnyNode;
}

/** Matches the functions that Sucrase adds to a file's first line, to implement `??` and `?.`. */
export const SUCRASE_HELPER = /^_(async)?(nullishCoalesce|optionalChain)/i;

/** Returns the arrow functions in which Sucrase wraps the operands of `??` and `?.`, and the `await`s in them. */
export function findGeneratedCode(program: Program): ReadonlySet<unknown> {
  const generated = new Set<unknown>();
  full(program, (node) => {
    if (
      node.type !== "CallExpression" ||
      node.callee.type !== "Identifier" ||
      !SUCRASE_HELPER.test(node.callee.name)
    )
      return;
    const [first, second] = node.arguments;
    const operands = second === undefined && first?.type === "ArrayExpression" ? first.elements : [second];
    for (const operand of operands) {
      if (operand?.type !== "ArrowFunctionExpression") continue;
      generated.add(operand);
      for (const inner of listNodes([operand.body])) {
        if (inner.type === "AwaitExpression") generated.add(inner);
      }
    }
  });
  return generated;
}

/** Returns the name of the variable that holds a function's `Call`. */
export function nameCall(scope: Scope | null): string {
  return scope === null ? HOOKS_GLOBAL : `${HOOKS_GLOBAL}${scope.depth}`;
}

/** Returns the function that declares a variable, or null if the module does. */
export function findOwner(name: string, scope: Scope | null): Scope | null {
  return scope === null || scope.locals.has(name) ? scope : findOwner(name, scope.outer);
}

/** Maps each expression to the variable, property or method that it defines. A function goes by that name. */
export function findDefinedNames(program: Program): ReadonlyMap<unknown, string> {
  const names = new Map<unknown, string>();
  const toName = (node: AnyNode): string => ("name" in node ? node.name : getPropertyName(node));
  full(program, (node) => {
    if (node.type === "VariableDeclarator") names.set(node.init, toName(node.id));
    else if (node.type === "AssignmentExpression") names.set(node.right, toName(node.left));
    else if ("key" in node && "computed" in node && !node.computed) names.set(node.value, toName(node.key));
  });
  return names;
}

/** Returns the names of private getters, such as `#next`. At run time, they cannot be told from fields. */
export function findPrivateGetters(program: Program): ReadonlySet<string> {
  const names = new Set<string>();
  full(program, (node) => {
    if (node.type === "MethodDefinition" && node.kind === "get" && node.key.type === "PrivateIdentifier")
      names.add(`#${node.key.name}`);
  });
  return names;
}

/** Whether a function's body may move into a block, where a nested function's name must not be declared twice. */
export function fitsInBlock({ body }: FunctionNode, locals: Locals): boolean {
  if (body.type !== "BlockStatement") return true;
  const names = body.body.flatMap((node) => (node.type === "FunctionDeclaration" ? node.id.name : []));
  return new Set(names).size === names.length && !names.some((name) => locals.has(name));
}
