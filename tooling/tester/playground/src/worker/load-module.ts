/**
 * Turns a user's compiled module into a server for the simulator.
 *
 * The module is evaluated once per node, with a `globalThis` of its own, so that nodes share no state, just
 * like processes.
 */

import type { Node } from "@gossip-glomers/protocol";
import { isPlaceholder, withoutRefusals } from "./missing-features.ts";
import { createNodeScope, type NodeScope } from "./node-scope.ts";
import { type CodeObserver, observeNode } from "./observe-node.ts";
import { SOURCE_FILE } from "./stack.ts";

/**
 * Browser globals to hide from nodes. They either do not exist in Node.js, or cannot reach other nodes there.
 * This is not the sandbox; see `main.ts` for that.
 */
const HIDDEN_GLOBALS = ["self", "window", "postMessage", "onmessage", "close", "fetch", "importScripts"];

export const FIRST_PID = 1000;

/** @param code instrumented CommonJS, from `editor/compile.ts` */
export function loadServer(code: string, observer: CodeObserver): (node: Node) => void {
  let nextPid = FIRST_PID;
  return (node) => {
    const scope = createNodeScope(node.runtime, nextPid++, observer);
    const server = evaluateServer(code, scope, createProbes(node, observer));
    observeNode(node, code, observer);
    server(node);
  };
}

/** @param probes the variables that the code's instrumentation uses */
export function evaluateServer(
  code: string,
  scope: NodeScope,
  probes: Readonly<Record<string, unknown>>,
): (node: Node) => void {
  const moduleExports: { server?: unknown } = {};
  const { globals } = scope;
  evaluate(code, createGlobalObject(scope), {
    ...Object.fromEntries(HIDDEN_GLOBALS.map((name) => [name, undefined])),
    ...globals,
    ...probes,
    exports: moduleExports,
    require: scope.require,
  });
  if (typeof moduleExports.server !== "function") {
    throw new Error("The file must export a function named server: export function server(node) { … }");
  }
  return moduleExports.server.bind(moduleExports);
}

/** Writes stay in the returned object. Reads fall back to the worker's globals, such as `Map`. */
function createGlobalObject({ globals, findStub }: NodeScope): object {
  const globalObject: object = new Proxy(Object.assign(Object.create(null), globals), {
    get: (own, name) => (name in own ? own[name] : (findStub(name) ?? Reflect.get(globalThis, name))),
    // Hide placeholders, so that a feature test such as `"Buffer" in globalThis` returns false.
    has: (own, name) => (name in own ? !isPlaceholder(own[name]) : findStub(name) !== undefined),
  });
  return Object.assign(globalObject, { globalThis: globalObject, global: globalObject });
}

/** Returns the functions that `editor/compile.ts` inserts calls to. */
function createProbes(node: Node, observer: CodeObserver): Readonly<Record<string, unknown>> {
  return {
    $at<T>(line: number, value: T): T {
      observer.onLine(node, line);
      return value;
    },
    $optional: withoutRefusals,
    $loop: observer.onLoopIteration,
    $caught: observer.onCaughtError,
    $catching(callback: unknown): unknown {
      // A promise ignores a callback that is no function, as in `.catch(retry())`.
      if (typeof callback !== "function") return callback;
      return (error: unknown): unknown => {
        observer.onCaughtError(error);
        return callback(error);
      };
    },
    $unawaited(line: number): void {
      observer.onLikelyMistake("`catch` did not run: `await` is missing before `node.rpc`", line);
    },
  };
}

/**
 * Runs `code` with the fields of `scope` as local variables. Other names are looked up in `globalObject`,
 * through a slower `with` statement.
 */
function evaluate(code: string, globalObject: object, scope: Readonly<Record<string, unknown>>): void {
  // The wrapper shares the code's first line, so that stack traces show the user's line numbers. The inner
  // function lets the code shadow a name from the scope, as in `const process = …`.
  const script = `(function(){with(this)return function(${Object.keys(scope)}){(function(){${code}\n})()}})\n//# sourceURL=${SOURCE_FILE}`;
  // biome-ignore lint/complexity/noCommaOperator: an indirect eval cannot see this function's variables
  // biome-ignore lint/security/noGlobalEval: running the user's code is the purpose
  const runModule = (0, eval)(script).call(globalObject);
  runModule(...Object.values(scope));
}
