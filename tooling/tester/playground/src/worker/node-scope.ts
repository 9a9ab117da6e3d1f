/**
 * The Node.js APIs available to the user's code on one node. The clock, timers and random functions are the
 * same as with the CLI's `--module`. Using any other API stops the run with an error that names it.
 */
import { GLOBAL_KINDS, simulatedGlobals, simulatedModules } from "@gossip-glomers/engine";
import type { Runtime } from "@gossip-glomers/protocol";
import { format, inspect } from "node-inspect-extracted";
import { createBytes } from "./bytes.ts";
import { type Refuse, refuseAll, refuseOthers } from "./missing-features.ts";
import { type CodeObserver, observeErrorLog, observeTimers } from "./observe-node.ts";
import { findPackage } from "./packages.ts";
import { replaceUselessStack } from "./stack.ts";

type Globals = ReturnType<typeof simulatedGlobals>;

export interface NodeScope {
  readonly globals: Readonly<Record<string, unknown>>;
  require(specifier: string): object;
  /** Returns a stub if the worker has a global function of this name that nodes must not call. */
  findStub(name: string | symbol): object | undefined;
}

/** @param pid - differs for each start of a node */
export function createNodeScope(runtime: Runtime, pid: number, observer: CodeObserver): NodeScope {
  const refuse: Refuse = (feature) => {
    const error = new Error(`The playground has no ${feature}`);
    observer.onMissingFeature(error);
    throw error;
  };
  const simulated = simulatedGlobals(runtime);
  const globals = {
    ...simulated,
    ...observeTimers(simulated, runtime, observer),
    crypto: refuseOthers("crypto", simulated.crypto, refuse),
    performance: refuseOthers("performance", simulated.performance, refuse),
  };
  const console = createConsole(simulated.console);
  observeErrorLog(console, observer);
  const process = createProcess(simulated, pid, refuse);
  const modules = new Map<string, object>(
    Object.entries({ ...simulatedModules(globals, (size) => createBytes(size, refuse)), process }),
  );

  function requireModule(specifier: string): object {
    const name = specifier.replace(/^node:/, "");
    const members = modules.get(name);
    if (members === undefined) return findPackage(specifier) ?? refuse(describeImport(specifier));
    // Set `__esModule`, or `import * as` would copy the members and bypass the proxy.
    const module = refuseOthers(name, { ...members, __esModule: true }, refuse);
    return Object.assign(module, { default: module });
  }

  function findStub(name: string | symbol): object | undefined {
    if (typeof name === "symbol" || (GLOBAL_KINDS.get(name) ?? "unsupported") !== "unsupported")
      return undefined;
    const real: unknown = Object.hasOwn(globalThis, name) && Reflect.get(globalThis, name);
    if (typeof real !== "function") return undefined;
    return new Proxy(real, { apply: () => refuse(name), construct: () => refuse(name) });
  }

  return {
    globals: {
      ...globals,
      console: refuseOthers("console", console, refuse),
      process: refuseOthers("process", process, refuse),
      Buffer: refuseAll("Buffer", refuse),
    },
    require: requireModule,
    findStub,
  };
}

function describeImport(specifier: string): string {
  if (specifier.startsWith(".")) return `second file, such as ${specifier}`;
  return `${specifier.startsWith("node:") ? "module" : "package"} ${specifier}`;
}

/** Formats values as Node.js does, so that a log reads the same as in a terminal. */
function createConsole(simulated: Globals["console"]) {
  const formatFor =
    (print: (text: string) => void) =>
    (...parts: readonly unknown[]): void => {
      for (const part of parts) replaceUselessStack(part);
      print(format(...parts));
    };
  const error = formatFor(simulated.error);
  return {
    log: formatFor(simulated.log),
    info: formatFor(simulated.info),
    debug: formatFor(simulated.debug),
    warn: formatFor(simulated.warn),
    error,
    dir: (value: unknown, options = {}) => simulated.log(inspect(value, options)),
    assert(condition: unknown, ...parts: readonly unknown[]): void {
      if (!condition)
        error(parts.length === 0 ? "Assertion failed" : `Assertion failed: ${format(...parts)}`);
    },
  };
}

function createProcess({ console, process, queueMicrotask }: Globals, pid: number, refuse: Refuse): object {
  const write = (text: string): boolean => {
    console.error(text.replace(/\n$/, ""));
    return true;
  };
  return {
    ...process,
    pid,
    env: {},
    stderr: refuseOthers("process.stderr", { write }, refuse),
    // Pass anything but a function on unchanged, so that `queueMicrotask` rejects it.
    nextTick: (task: (...args: unknown[]) => void, ...args: unknown[]) =>
      queueMicrotask(typeof task === "function" ? () => task(...args) : task),
  };
}
