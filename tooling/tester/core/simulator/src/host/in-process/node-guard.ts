/**
 * Patches the Node.js globals for simulated nodes, which share them with the simulator and the tests.
 *
 * The clock, timers and randomness are replaced by proxies. A call from a node's code (see `node-context.ts`) goes to
 * that node's `simulatedGlobals`, and any other call to the original. Otherwise `Date.now()` would show a clock that
 * hardly moves, and `Math.random()` would keep a seed from repeating its run.
 */
import { AsyncResource } from "node:async_hooks";
import { createRequire, syncBuiltinESMExports } from "node:module";
import { isAbsolute, relative } from "node:path";
import { runInThisContext } from "node:vm";
import { parseStack } from "@gossip-glomers/trace";
import { createDateFormatHandler, createDateHandler, createEventHandler } from "./clocks.ts";
import { listFreshExports } from "./fresh-exports.ts";
import type { NodeGuard } from "./in-process-host.ts";
import { EXPORT_KINDS, listFunctions } from "./node-apis.ts";
import { bindToNode, currentNode, forgetLastNode, offerErrorToNode, runAsNode } from "./node-context.ts";
import type { SimulatedGlobals } from "./simulated-globals.ts";
import { type SimulatedModules, simulatedModules } from "./simulated-modules.ts";
import { isLibraryTimer, SimulatedTimer } from "./timers.ts";

/** Muting these methods is enough, because the other methods of `console` print through them. */
const CONSOLE_METHODS = ["log", "info", "debug", "warn", "error"] as const;

const TIMER_STARTS = ["setTimeout", "setInterval", "setImmediate"] as const;
const TIMER_CLEARS = ["clearTimeout", "clearInterval", "clearImmediate"] as const;

const modulesByGlobals = new WeakMap<SimulatedGlobals, SimulatedModules>();

/** The proxies that `wrap` has installed. */
const proxies = new WeakSet<object>();

type Undo = () => void;

/** Drops what nodes print through `console`, until the returned function is called. */
export const muteNodeConsole: () => Undo = shareOverrides(() => CONSOLE_METHODS.map(muteConsoleMethod));

/** Replaces the globals when the first node starts, and restores them when the last node stops. */
export const nodeGuard: NodeGuard = { enter: shareOverrides(replaceGlobals), runAsNode, bindContext };

/** Binds `task` to the current stores of `AsyncLocalStorage`. */
export function bindContext(task: () => void): () => void {
  const context = new AsyncResource("SimulatedTimer");
  return () => context.runInAsyncScope(task);
}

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
  // Jest gives each test file a copy of `process`, but Node's own modules use the original.
  const realProcess: NodeJS.Process = runInThisContext("process");
  return [
    ...redirectGlobals(),
    wrap(globalThis, "Date", createDateHandler(readNodeTime)),
    wrap(globalThis, "Event", createEventHandler(readNodeUptime)),
    wrap(globalThis, "CustomEvent", createEventHandler(readNodeUptime)),
    redirectTimeOrigin(),
    keepTicksInNode(realProcess),
    forbidExit("exit"),
    forbidExit("abort"),
    interceptUncaughtErrors(realProcess),
    forgetLastNode,
  ];
}

function redirectGlobals(): readonly Undo[] {
  const temporalNow: object = Reflect.get(globalThis, "Temporal")?.Now ?? {};
  const temporalClocks = Object.getOwnPropertyNames(temporalNow).filter((key) => key !== "timeZoneId");
  return [
    ...redirectTimers(globalThis),
    keepTicksInNode(process),
    redirect(AbortSignal, "timeout", (globals) => globals.AbortSignal.timeout),
    redirect(process, "uptime", (globals) => globals.process.uptime),
    redirect(process.hrtime, "bigint", (globals) => globals.process.hrtime.bigint),
    redirect(process, "hrtime", (globals) => globals.process.hrtime),
    redirect(Date, "now", (globals) => globals.Date.now),
    ...temporalClocks.map((key) =>
      redirect(temporalNow, key, (globals) => Object(globals.Temporal?.Now)[key]),
    ),
    wrap(Intl, "DateTimeFormat", createDateFormatHandler(readNodeTime)),
    redirect(Math, "random", (globals) => globals.Math.random),
    redirect(performance, "now", (globals) => globals.performance.now),
    ...redirectUserTiming(),
    redirect(crypto, "randomUUID", (globals) => globals.crypto.randomUUID),
    redirect(crypto, "getRandomValues", (globals) => globals.crypto.getRandomValues),
  ];
}

/**
 * Binds each `nextTick` callback to the node that queued it, because Node's streams continue in such
 * callbacks.
 */
function keepTicksInNode(owner: NodeJS.Process): Undo {
  const apply: Trap = (target, self, [callback, ...args]) =>
    Reflect.apply(target, self, [typeof callback === "function" ? bindToNode(callback) : callback, ...args]);
  return wrap(owner, "nextTick", { apply });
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
 * `getRandomValues`, and memdown stores `setImmediate`. Code outside nodes still reaches the originals.
 *
 * The `Date` constructor is replaced only during a run, because packages such as rfdc recognise a date by
 * comparing its constructor with the `Date` that they saw while loading.
 */
export function redirectBuiltins(): void {
  const load = createRequire(import.meta.url);
  const timerPromises: { readonly scheduler: object } = load("node:timers/promises");
  redirectGlobals();
  redirectTimers(load("node:timers"));
  redirectExports(timerPromises, TIMER_STARTS, (modules) => modules["timers/promises"]);
  redirectExports(
    timerPromises.scheduler,
    ["wait", "yield"],
    (modules) => modules["timers/promises"].scheduler,
  );
  const nodeCrypto = load("node:crypto");
  redirectExports(nodeCrypto, listFunctions("crypto", nodeCrypto, "simulated"), (modules) => modules.crypto);
  for (const name of EXPORT_KINDS.keys()) refuseUnsupported(name, load(`node:${name}`));
  syncBuiltinESMExports();
}

/** Makes a module's unsupported functions throw when a node calls them, unless a package has added them. */
function refuseUnsupported(module: string, exports: object): void {
  for (const key of listFunctions(module, exports, "unsupported")) {
    redirect(exports, key, () => {
      if (!listFreshExports(module).includes(key)) return undefined;
      throw new Error(`${module}.${key} cannot work in virtual time: it is not simulated`);
    });
  }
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
  return modulesByGlobals.getOrInsertComputed(globals, () => simulatedModules(globals, Buffer.alloc));
}

/**
 * Routes a node's uncaught errors to that node by patching `process.emit`. With a listener, the CLI or the
 * test runner would also see the error and treat it as its own.
 */
function interceptUncaughtErrors(owner: NodeJS.Process): Undo {
  const original: CallableFunction = owner.emit;
  return overrideProperty(owner, "emit", (event: string, ...args: readonly unknown[]) => {
    const isThrownByNode = event === "uncaughtException" && currentNode() !== undefined;
    if ((isThrownByNode || event === "unhandledRejection") && offerErrorToNode(args[0])) return true;
    return Reflect.apply(original, owner, [event, ...args]);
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
  const apply: Trap = (target, self, args) => {
    const node = currentNode();
    const simulated = node === undefined ? undefined : select(node.globals, args);
    return Reflect.apply(simulated ?? target, self, args);
  };
  return wrap(owner, key, { apply });
}

/**
 * Replaces a function with a proxy, unless it already is one of ours. A run may still find a plain function
 * after `redirectBuiltins`, because a test runner's fake timers replace the same globals.
 */
function wrap<Target extends object>(owner: object, key: string, handler: ProxyHandler<Target>): Undo {
  const original: Target | undefined = Reflect.get(owner, key);
  if (typeof original !== "function" || proxies.has(original)) return () => {};
  const proxy = new Proxy(original, handler);
  proxies.add(proxy);
  return overrideProperty(owner, key, proxy);
}

/** Detects a real timer handle, because a node may clear a timer that was set before the run. */
function isRealTimer(timer: unknown): boolean {
  return typeof timer === "object" && !(timer instanceof SimulatedTimer) && !isLibraryTimer(timer);
}

function readNodeTime(): number | undefined {
  return currentNode()?.globals.Date.now();
}

function readNodeUptime(): number | undefined {
  return currentNode()?.globals.performance.now();
}

/** Passes the node's time to `performance.mark` and `measure` wherever they would default to the real clock. */
function redirectUserTiming(): readonly Undo[] {
  const mark: Trap = (target, self, args) => {
    const now = readNodeUptime();
    if (now === undefined || args.length === 0) return Reflect.apply(target, self, args);
    const options = Object(args[1]);
    return Reflect.apply(target, self, [args[0], { ...options, startTime: options.startTime ?? now }]);
  };
  const measure: Trap = (target, self, args) => {
    const now = readNodeUptime();
    const [name, startOrOptions, endMark] = args;
    const { start, end, duration, detail } = Object(startOrOptions);
    const hasEnd = (endMark ?? end) !== undefined || (start !== undefined && duration !== undefined);
    if (now === undefined || args.length === 0 || hasEnd) return Reflect.apply(target, self, args);
    const startMark = typeof startOrOptions === "string" ? startOrOptions : start;
    return Reflect.apply(target, self, [name, { start: startMark, end: now, detail }]);
  };
  return [wrap(performance, "mark", { apply: mark }), wrap(performance, "measure", { apply: measure })];
}

function redirectTimeOrigin(): Undo {
  const { timeOrigin } = performance;
  const get = (): number => currentNode()?.globals.performance.timeOrigin ?? timeOrigin;
  return overrideDescriptor(performance, "timeOrigin", { get });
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
  return overrideDescriptor(owner, key, { value, writable: true });
}

function overrideDescriptor(owner: object, key: string, descriptor: PropertyDescriptor): Undo {
  const before = Object.getOwnPropertyDescriptor(owner, key);
  // This skips a property that is not configurable, such as `crypto.getRandomValues`, which calls the global.
  Reflect.defineProperty(owner, key, {
    ...descriptor,
    configurable: true,
    enumerable: before?.enumerable ?? true,
  });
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
