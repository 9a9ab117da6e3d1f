/**
 * Stand-ins for the APIs that cannot work in virtual time. Importing one is harmless, because libraries often
 * import more than they use. Calling it ends the run.
 */
import type { ProcessSystem } from "./process-system.ts";
import { requireReal } from "./real-modules.ts";

export const REASONS = {
  network: "a simulated node has no network but its stdin and stdout",
  process: "other processes and threads would not follow the simulated clock",
  background: "it runs in the background, in real time",
  missing: "it is not simulated",
} as const;

type Reason = (typeof REASONS)[keyof typeof REASONS];

export class Unsupported {
  readonly #system: ProcessSystem;
  readonly #describeCaller: () => string;

  /** @param describeCaller - returns a phrase such as " at main.js:3", or nothing */
  constructor(system: ProcessSystem, describeCaller: () => string) {
    this.#system = system;
    this.#describeCaller = describeCaller;
  }

  abort(api: string, reason: string): never {
    return this.#system.abortUnsupported(
      `uses ${api}${this.#describeCaller()}, which cannot work in virtual time: ${reason}.\n` +
        "To run the program as a process, in real time, use --bin instead of --module.",
    );
  }

  /** The result can also be constructed and extended, as a class. */
  createFunction(api: string, reason: Reason): () => never {
    const abort = (): never => this.abort(api, reason);
    return function unsupported(): never {
      return abort();
    };
  }

  /** Returns an object of which no property can be read. */
  createObject(name: string, reason: Reason): object {
    return new Proxy({}, { get: (_, key) => this.abort(`${name}.${String(key)}`, reason) });
  }

  /** Returns `supported`, with a stand-in for every other function that the real module exports. */
  completeModule(name: string, reason: Reason, supported: object = {}): object {
    const exports = {};
    const descriptors = Object.getOwnPropertyDescriptors(requireReal(name));
    for (const [key, { value, enumerable }] of Object.entries(descriptors)) {
      if (enumerable !== true) continue;
      // A property with a getter has no value here. It is a function or a class that Node loads lazily.
      const isConstant = value !== undefined && typeof value !== "function";
      Reflect.set(exports, key, isConstant ? value : this.createFunction(`${name}.${key}`, reason));
    }
    return Object.assign(exports, supported);
  }
}
