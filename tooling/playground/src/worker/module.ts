/**
 * A learner's module, made into a server. It is evaluated anew for each node, as a process would be, so that what stands outside of
 * functions belongs to one node alone.
 */
import { simulatedGlobals } from "@gossip-glomers/engine";
import * as kvClient from "@gossip-glomers/kv-client";
import type { Contract, Definition, Handler, Handlers, Message, Node } from "@gossip-glomers/protocol";
import * as protocol from "@gossip-glomers/protocol";
import * as gossip from "@gossip-glomers/protocol/gossip";

const FILE = "node.ts";

const packages: ReadonlyMap<string, object> = new Map<string, object>([
  ["@gossip-glomers/protocol", protocol],
  ["@gossip-glomers/protocol/gossip", gossip],
  ["@gossip-glomers/kv-client", kvClient],
]);

/** What the code says of itself while it runs: see `compile.ts`. */
export interface Watch {
  /** A loop begins another turn. */
  turn(line: number): void;
  /** A line is about to call something, or to answer. */
  at(node: Node, line: number): void;
  /** The code catches an error. */
  caught(error: unknown): void;
  /** Where the handler of a type of message begins. */
  handles(type: string, line: number): void;
  /** The code does what is no error to JavaScript, but seldom meant. Without a line, it is the one that is being run. */
  suspect(text: string, line?: number): void;
}

export const NO_WATCH: Watch = { turn() {}, at() {}, caught() {}, handles() {}, suspect() {} };

/**
 * Talk between nodes goes through `node` alone. That code cannot reach the network or another page is seen to by the page's policy,
 * and not here; these names are hidden because a node at home would not have them, or not reach anybody with them.
 */
const HIDDEN = ["self", "window", "postMessage", "onmessage", "close", "fetch", "importScripts"];

/** @param code CommonJS, with the lines of the source */
export function serverOf(code: string, watch: Watch): (node: Node) => void {
  return (node) => {
    const exported: { server?: unknown } = {};
    const known = {
      ...Object.fromEntries(HIDDEN.map((name) => [name, undefined])),
      ...simulatedGlobals(node.runtime),
      exports: exported,
      require: demand,
      $turn: watch.turn,
      $caught: watch.caught,
      $unawaited: (line: number) =>
        watch.suspect("`catch` did not run: `await` is missing before `node.rpc`", line),
      $at: <T>(line: number, value: T): T => {
        watch.at(node, line);
        return value;
      },
    };
    // Everything before the code stands on its first line, so that a stack names the learner's own lines.
    // biome-ignore lint/complexity/noCommaOperator: called by another name, it sees no variable of this function
    // biome-ignore lint/security/noGlobalEval: to run what people write is the purpose
    const evaluate = (0, eval)(`(function(${Object.keys(known)}){${code}\n})\n//# sourceURL=${FILE}`);
    evaluate(...Object.values(known));
    if (typeof exported.server !== "function")
      throw new Error("The file must export a function named server: export function server(node) { … }");
    watchHandlers(node, code, watch);
    watchFields(node, watch);
    exported.server(node);
  };
}

type AnyHandler = Handler<Definition<object, object>>;

/** Stands between a node and the handlers that the code gives it. */
function watchHandlers(node: Node, code: string, watch: Watch): void {
  const { on, serve } = node;
  const watched = (type: string, handler: AnyHandler): AnyHandler => {
    const start = typeof handler === "function" ? code.indexOf(String(handler)) : -1;
    // Libraries have handlers of their own.
    if (start < 0) return handler;
    const line = code.slice(0, start).split("\n").length;
    watch.handles(type, line);
    const check = (reply: unknown): void => {
      if (reply === undefined || (typeof reply === "object" && reply !== null && !Array.isArray(reply)))
        return;
      const what = Array.isArray(reply) ? "a list" : String(reply);
      watch.suspect(`\`${type}\` returned ${what}. Return an object, or nothing`, line);
    };
    // With `({ hops = 0 })`, the code expects messages without the field.
    const optional = new Set(/^[^)]*/.exec(String(handler))?.[0].match(/\w+(?=\s*=[^>])/g));
    const get = (message: object, field: string | symbol): unknown => {
      // Whoever returns or prints a message has these looked for.
      const isOwn = typeof field === "string" && field !== "then" && field !== "toJSON";
      if (isOwn && !(field in message) && !optional.has(field)) {
        const fields = Object.keys(message).map((name) => `\`${name}\``);
        watch.suspect(`${type} has no \`${field}\`; it has ${fields.join(", ") || "nothing"}`);
      }
      return Reflect.get(message, field);
    };
    return (request, context) => {
      const reply = handler(new Proxy(request, { get }), context);
      // The node gets the handler's own promise: another would settle later, and change the trace.
      if (reply instanceof Promise) reply.then(check, () => {});
      else check(reply);
      return reply;
    };
  };
  Object.assign(node, {
    on: (definition: Definition<object, object>, handler: AnyHandler) =>
      on.call(node, definition, watched(definition?.type, handler)),
    serve(contract: Contract, handlers: Handlers<Contract>) {
      const all = Object.entries(handlers).map(([type, handler]) => [type, watched(type, handler)]);
      serve.call(node, contract, Object.fromEntries(all));
    },
  });
}

/** What is undefined is not sent: `tell(other)`, where `tell` also takes a number, sends a message without it. */
function watchFields({ runtime }: Node, watch: Watch): void {
  const { send } = runtime;
  Object.assign(runtime, {
    send(message: Message) {
      const { type, ...content } = message.body;
      for (const [field, value] of Object.entries(content))
        if (value === undefined)
          watch.suspect(`${type} is sent without \`${field}\`. Did the function get it?`);
      send.call(runtime, message);
    },
  });
}

function demand(name: string): unknown {
  const found = packages.get(name);
  if (found === undefined)
    throw new Error(`There is no package ${name} here. There are ${[...packages.keys()].join(", ")}.`);
  return found;
}

/** The package that a name can be imported from; null if there is none. */
export function packageOf(name: string): string | null {
  return [...packages].find(([, exported]) => Object.hasOwn(exported, name))?.[0] ?? null;
}

/** The line of the learner's code in which an error came up; null if none is in its stack. */
export function lineIn(stack: string): number | null {
  const line = /\bnode\.ts:(\d+)/.exec(stack)?.[1];
  return line === undefined ? null : Number(line);
}
