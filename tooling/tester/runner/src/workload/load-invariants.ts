/** Loads the file that `--invariants` names. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { type Invariants, type Locate, OptionError, UserFunction } from "@gossip-glomers/engine";
import { getEndlessLoopHandler } from "./resolve-workload.ts";
import { Sources } from "./sources.ts";

const SHAPE =
  'an object with a function for each invariant, such as { "one leader": () => (event) => { … } }';

/**
 * This runs the file's code. So pass only what the user typed, and never a path from a stored run.
 *
 * @returns null without a file
 * @throws {OptionError} if the file cannot be loaded, or does not export invariants
 */
export async function loadInvariants(file: string | null, directory: string): Promise<Invariants | null> {
  if (file === null) return null;
  const path = resolve(directory, file);
  if (!existsSync(path)) throw new OptionError(`--invariants ${file}: There is no file ${path}`);
  // Import lazily, because the compiler is large and most commands do not need it.
  const { loadInvariantsFile } = await import("./load-file.ts");
  const sources = new Sources(directory);
  const exports = loadInvariantsFile(path, sources, getEndlessLoopHandler());
  const invariants: unknown = Object(exports).default;
  assertInvariants(invariants, `The default export of ${file}`);
  return watchInvariants(invariants, sources.createLocate(path));
}

/**
 * Wraps each invariant for the watchdogs. They can then stop an invariant that loops forever, and blame it
 * rather than a node.
 */
function watchInvariants(invariants: Invariants, locate: Locate): Invariants {
  const entries = Object.entries(invariants).map(([name, start]): [string, Invariants[string]] => {
    const caller = new UserFunction(locate, [name], "invariants file");
    const startWatched: Invariants[string] = () => {
      const monitor = caller.watch(start);
      // Return an invalid monitor unchanged, so that the engine reports the error.
      if (typeof monitor !== "function") return monitor;
      return (event) => caller.watch(() => monitor(event));
    };
    return [name, startWatched];
  });
  return Object.fromEntries(entries);
}

/** An empty object is refused, because every run would pass it. */
export function assertInvariants(value: unknown, subject: string): asserts value is Invariants {
  const members = typeof value === "object" && value !== null ? Object.values(value) : [];
  if (members.length === 0 || members.some((member) => typeof member !== "function")) {
    throw new OptionError(`${subject} must be ${SHAPE}`);
  }
}
