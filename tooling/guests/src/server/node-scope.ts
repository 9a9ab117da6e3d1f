/**
 * The globals and built-in modules that a server's own modules see on one node. Those that tell the time, set timers,
 * draw random numbers or print belong to the node. All others are real.
 */
import { Writable } from "node:stream";
import { promisify } from "node:util";
import { type RunningNode, simulatedModules } from "@gossip-glomers/simulator";
import { createConsole } from "../javascript/run/process.ts";
import { overrideReal, requireReal } from "../javascript/run/real-modules.ts";

/**
 * Globals that are shadowed by per-node variables in each module, as in the playground. The real globals also
 * delegate to the running node, but cannot identify it while several nodes await during startup.
 */
export const SCOPED_GLOBALS = [
  "Math",
  "Date",
  "performance",
  "crypto",
  "console",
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

/** @param createRequire - replaces the function of `node:module` */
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
  const replacementsByModule = new Map<string, object>(
    Object.entries({ ...modules, module: { createRequire } }),
  );

  return {
    globals: { ...simulated, console, crypto: webcrypto, performance: nodePerformance },
    getBuiltin(specifier) {
      const name = specifier.replace(/^node:/, "");
      const replacements = replacementsByModule.get(name);
      return replacements === undefined ? requireReal(name) : overrideReal(name, replacements);
    },
  };
}

/**
 * Creates a stream for a console, which writes whole lines. Bypasses buffering, which would schedule a tick
 * per line.
 */
function createOutput(node: ScopedNode, stream: "stdout" | "stderr"): Writable {
  function write(text: string): boolean {
    node.print(stream, text.slice(0, -1));
    return true;
  }
  return Object.assign(new Writable(), { write });
}

/**
 * Falls back to the real object for missing members. Its methods are bound, because they reject any other
 * `this`.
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
