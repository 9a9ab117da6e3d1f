/**
 * Provides the globals and built-in modules for the user's server code. Each node gets its own clock, timers,
 * random numbers, console and data directory. Everything else is the real Node.js API.
 */
import { Writable } from "node:stream";
import { promisify } from "node:util";
import { type RunningNode, simulatedModules } from "@gossip-glomers/simulator";
import { createConsole } from "../run/process.ts";
import { overrideReal, requireReal } from "../run/real-modules.ts";
import { scopeProcess } from "./data-directories.ts";

/**
 * Each module shadows these globals with per-node variables, as in the playground. The real globals also
 * delegate to the running node, but that is not enough. When several nodes await during startup, the real
 * globals cannot tell which node is running.
 */
export const SCOPED_GLOBALS = [
  "Math",
  "Date",
  "performance",
  "crypto",
  "console",
  "process",
  "setTimeout",
  "setInterval",
  "setImmediate",
  "clearTimeout",
  "clearInterval",
  "clearImmediate",
] as const;

export type ScopedNode = Pick<RunningNode, "globals" | "print">;

export interface NodeScope {
  readonly globals: Readonly<Record<(typeof SCOPED_GLOBALS)[number], unknown>>;
  getBuiltin(specifier: string): unknown;
}

/** @param createRequire - replaces `createRequire` in `node:module` */
export function createNodeScope(node: ScopedNode, createRequire: (from: string | URL) => unknown): NodeScope {
  const simulated = node.globals;
  const streams = { stdout: createOutput(node, "stdout"), stderr: createOutput(node, "stderr") };
  const console = createConsole(streams, simulated.performance.now);
  const webcrypto = overlay(() => crypto, simulated.crypto);
  const nodePerformance = overlay(() => performance, simulated.performance);
  const modules = simulatedModules(
    { ...simulated, crypto: webcrypto, performance: nodePerformance },
    Buffer.alloc,
  );
  Reflect.set(simulated.setTimeout, promisify.custom, modules["timers/promises"].setTimeout);
  Reflect.set(simulated.setImmediate, promisify.custom, modules["timers/promises"].setImmediate);
  const process = scopeProcess();
  const replacementsByModule = new Map<string, object>(
    Object.entries({ ...modules, module: { createRequire } }),
  );

  return {
    globals: { ...simulated, console, process, crypto: webcrypto, performance: nodePerformance },
    getBuiltin(specifier) {
      const name = specifier.replace(/^node:/, "");
      if (name === "process") return process;
      const replacements = replacementsByModule.get(name);
      return replacements === undefined ? requireReal(name) : overrideReal(name, replacements);
    },
  };
}

/**
 * Creates an output stream for a console. Assumes that each write ends with a newline. Overrides `write`,
 * because normal buffering would schedule a tick per line.
 */
function createOutput(node: ScopedNode, stream: "stdout" | "stderr"): Writable {
  function write(text: string): boolean {
    node.print(stream, text.slice(0, -1));
    return true;
  }
  return Object.assign(new Writable(), { write });
}

/**
 * Wraps `simulated` so that missing members come from the real object. Real methods are bound to the real
 * object, because they reject any other `this`.
 */
function overlay<Simulated extends object>(getReal: () => object, simulated: Simulated): Simulated {
  return new Proxy(simulated, {
    get(_, key) {
      if (key in simulated) return Reflect.get(simulated, key);
      const member: unknown = Reflect.get(getReal(), key);
      return typeof member === "function" ? member.bind(getReal()) : member;
    },
  });
}
