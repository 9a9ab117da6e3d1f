/**
 * Patches the Node.js globals for simulated nodes, which share them with the simulator and the tests.
 *
 * The clock, timers and randomness are replaced by proxies. A call from a node's code (see `node-context.ts`) goes to
 * that node's `simulatedGlobals`, and any other call to the original. Otherwise `Date.now()` would show a clock that
 * hardly moves, and `Math.random()` would keep a seed from repeating its run.
 */
import { createRequire, syncBuiltinESMExports } from "node:module";
import { isAbsolute, relative } from "node:path";
import { parseStack } from "@gossip-glomers/history";
import type { NodeGuard } from "./in-process-host.ts";
import { currentNode, forgetLastNode, offerErrorToNode, runAsNode } from "./node-context.ts";
import { type SimulatedGlobals, SimulatedTimer } from "./simulated-globals.ts";
import { type SimulatedModules, simulatedModules } from "./simulated-modules.ts";

/** The other methods of `console` print through these. */
const CONSOLE_METHODS = ["log", "info", "debug", "warn", "error"] as const;

const TIMER_STARTS = ["setTimeout", "setInterval", "setImmediate"] as const;
const TIMER_CLEARS = ["clearTimeout", "clearInterval", "clearImmediate"] as const;

/** Omits `getRandomValues` and `webcrypto`, which delegate to the global `crypto`. */
const RANDOM_FUNCTIONS = ["randomBytes", "randomFill", "randomFillSync", "randomInt", "randomUUID"] as const;

const modulesByGlobals = new WeakMap<SimulatedGlobals, SimulatedModules>();

type Undo = () => void;

/** Drops what nodes print through `console`, until the returned function is called. */
export const muteNodeConsole: () => Undo = shareOverrides(() => CONSOLE_METHODS.map(muteConsoleMethod));

/** Replaces the globals when the first node starts, and restores them when the last node stops. */
export const nodeGuard: NodeGuard = { enter: shareOverrides(replaceGlobals), runAsNode };

/** Runs may overlap, so the first user installs the overrides, and the last one undoes them. */
function shareOverrides(install: () => readonly Undo[]): () => Undo {
  let referenceCount = 0;
  let undoSteps: readonly Undo[] = [];
  return () => {
    if (referenceCount === 0) undoSteps = install();
    referenceCount += 1;
    let isReleased = false;
    return () => {
      if (isReleased) return;
      isReleased = true;
      referenceCount -= 1;
      if (referenceCount > 0) return;
      for (const undo of undoSteps.toReversed()) undo();
    };
  };
}

function replaceGlobals(): readonly Undo[] {
  return [
    ...redirectClockAndRandomness(),
    ...redirectTimers(globalThis),
    overrideProperty(globalThis, "Date", redirectDate(Date)),
    forbidExit("exit"),
    forbidExit("abort"),
    interceptUncaughtErrors(),
    forgetLastNode,
  ];
}

function redirectClockAndRandomness(): readonly Undo[] {
  return [
    redirect(Date, "now", (globals) => globals.Date.now),
    redirect(Math, "random", (globals) => globals.Math.random),
    redirect(performance, "now", (globals) => globals.performance.now),
    redirect(crypto, "randomUUID", (globals) => globals.crypto.randomUUID),
    redirect(crypto, "getRandomValues", (globals) => globals.crypto.getRandomValues),
  ];
}

function redirectTimers(owner: object): readonly Undo[] {
  return [
    ...TIMER_STARTS.map((name) => redirect(owner, name, (globals) => globals[name])),
    ...TIMER_CLEARS.map((name) =>
      redirect(owner, name, (globals, [timer]) => (isRealTimer(timer) ? undefined : globals[name])),
    ),
  ];
}

/**
 * Redirects Node's modules, the clock and randomness for the rest of the process. A server imported by a test
 * needs this, because its dependencies may capture functions at load time, before any run: Yjs binds
 * `getRandomValues`, and lodash stores `Math.random`. Code outside nodes still reaches the originals.
 */
export function redirectBuiltins(): void {
  const load = createRequire(import.meta.url);
  const timerPromises: { readonly scheduler: object } = load("node:timers/promises");
  redirectClockAndRandomness();
  redirectTimers(load("node:timers"));
  redirectExports(timerPromises, TIMER_STARTS, (modules) => modules["timers/promises"]);
  redirectExports(
    timerPromises.scheduler,
    ["wait", "yield"],
    (modules) => modules["timers/promises"].scheduler,
  );
  redirectExports(load("node:crypto"), RANDOM_FUNCTIONS, (modules) => modules.crypto);
  syncBuiltinESMExports();
}

function redirectExports(
  owner: object,
  keys: readonly string[],
  select: (modules: SimulatedModules) => object,
): void {
  for (const key of keys) {
    redirect(owner, key, (globals) => Reflect.get(select(getModules(globals)), key));
  }
}

function getModules(globals: SimulatedGlobals): SimulatedModules {
  const modules = modulesByGlobals.get(globals) ?? simulatedModules(globals, Buffer.alloc);
  modulesByGlobals.set(globals, modules);
  return modules;
}

/**
 * Routes a node's uncaught errors to that node by patching `process.emit`. With a listener, the workbench or
 * test runner would also see the error and treat it as its own.
 */
function interceptUncaughtErrors(): Undo {
  const original: CallableFunction = process.emit;
  return overrideProperty(process, "emit", (event: string, ...args: readonly unknown[]) => {
    const isThrownByNode = event === "uncaughtException" && currentNode() !== undefined;
    if ((isThrownByNode || event === "unhandledRejection") && offerErrorToNode(args[0])) return true;
    return Reflect.apply(original, process, [event, ...args]);
  });
}

function muteConsoleMethod(method: (typeof CONSOLE_METHODS)[number]): Undo {
  const original: CallableFunction = Reflect.get(console, method);
  return overrideProperty(console, method, (...args: readonly unknown[]) => {
    if (currentNode() === undefined) Reflect.apply(original, console, args);
  });
}

/**
 * @param select - picks the replacement function when a node makes the call. Returns undefined to use the
 * original.
 */
function redirect(
  owner: object,
  key: string,
  select: (globals: SimulatedGlobals, args: readonly unknown[]) => CallableFunction | undefined,
): Undo {
  const original: CallableFunction = Reflect.get(owner, key);
  const apply: Trap = (target, self, args) => {
    const node = currentNode();
    const simulated = node === undefined ? undefined : select(node.globals, args);
    return Reflect.apply(simulated ?? target, self, args);
  };
  return overrideProperty(owner, key, new Proxy(original, { apply }));
}

/** Detects a real timer handle, because a node may clear a timer that was set before the run. */
function isRealTimer(timer: unknown): boolean {
  return typeof timer === "object" && !(timer instanceof SimulatedTimer);
}

function redirectDate(original: DateConstructor): DateConstructor {
  return new Proxy(original, {
    apply: () => new original(original.now()).toString(),
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length === 0 ? [original.now()] : args, newTarget),
  });
}

/** Makes the method throw when a node calls it, because exiting would end all nodes and the simulator. */
function forbidExit(method: "exit" | "abort"): Undo {
  const apply: Trap = (target, self, args) => {
    const node = currentNode();
    if (node === undefined) return Reflect.apply(target, self, args);
    // The advice comes first, because reports truncate long errors.
    throw new Error(
      `Throw an error, not process.${method}: ${node.name} runs in virtual time (${locateCaller(apply)})`,
    );
  };
  return overrideProperty(process, method, new Proxy<CallableFunction>(process[method], { apply }));
}

type Trap = (target: CallableFunction, self: unknown, args: unknown[]) => unknown;

/**
 * Overrides a property, and returns a function that undoes this. `performance` and `crypto` inherit their
 * methods, so for them the undo deletes the override.
 */
function overrideProperty(owner: object, key: string, value: unknown): () => void {
  const before = Object.getOwnPropertyDescriptor(owner, key);
  const enumerable = before?.enumerable ?? true;
  Object.defineProperty(owner, key, { value, configurable: true, writable: true, enumerable });
  return () => {
    if (before === undefined) Reflect.deleteProperty(owner, key);
    else Object.defineProperty(owner, key, before);
  };
}

/**
 * Returns the file and line that called `trap`. The path is relative if possible, to keep traces portable.
 */
function locateCaller(trap: CallableFunction): string {
  const holder: { stack?: string } = {};
  Error.captureStackTrace(holder, trap);
  const [frame] = parseStack(holder.stack ?? "");
  if (frame === undefined) return "a place that the stack does not show";
  const { file: path, line } = frame;
  const relativePath = relative(process.cwd(), path);
  return `${isAbsolute(path) && !relativePath.startsWith("..") ? relativePath : path}:${line}`;
}
