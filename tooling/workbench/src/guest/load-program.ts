/** Loads a built program into a worker thread. */
import type { TestOptions } from "@gossip-glomers/engine";
import { type CreateGuest, checkRacesAndLocks, loadGoProgram } from "@gossip-glomers/simulator";
import { loadJavaScript, ThreadedGuest } from "@gossip-glomers/simulator/javascript";
import type { GuestProgram } from "./guest-program.ts";

/** The bundle has this entry point beside the worker's. */
const PROCESS_THREAD_URL = new URL("./process-thread.js", import.meta.url);

export interface LoadedProgram {
  /** Called once per run. */
  prepareRun(options: TestOptions): CreateGuest;
  /** Formats the program's frames on the current stack, innermost first. The guest may be anywhere in a step. */
  describeStack(): readonly string[];
}

/** Called once per thread. */
export function loadProgram(program: GuestProgram): LoadedProgram {
  switch (program.language) {
    case "go":
      return {
        prepareRun: ({ preemptMs }) => loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0)),
        describeStack: describeWebAssemblyStack,
      };
    case "javascript": {
      if (program.mayBlock) {
        const createThreadedGuest: CreateGuest = (system) =>
          new ThreadedGuest(system, program, PROCESS_THREAD_URL);
        return { prepareRun: () => createThreadedGuest, describeStack: () => [] };
      }
      const { createGuest, describeStack } = loadJavaScript(program);
      return { prepareRun: () => createGuest, describeStack };
    }
  }
}

/** The engine knows the names of Go's functions, but not their lines. */
function describeWebAssemblyStack(): readonly string[] {
  const frames = new Error().stack?.matchAll(/^\s*at (\S+) \(wasm:/gm) ?? [];
  const names = Array.from(frames, ([, name = ""]) => name.replace(/^\$/, ""));
  // Go's own functions have a package. The others are the loop that dispatches them.
  return names.filter((name) => name.includes("."));
}
