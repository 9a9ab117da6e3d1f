/** Loads a built Go program into a worker thread. */
import { asProcesses, type LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { GoProgram } from "./program.ts";
import { loadGoProgram } from "./run/go-instance.ts";
import { checkRacesAndLocks } from "./run/hooks-host.ts";

export type Program = GoProgram;

const MAX_SEARCHED_FRAMES = 50;
const MAX_PRINTED_FRAMES = 10;

export function loadProgram(program: Program): LoadedProgram {
  return {
    prepareRun: ({ preemptMs }) => asProcesses(loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0))),
    prepareRecording: async ({ preemptMs }, recorder) =>
      asProcesses(loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0, recorder))),
    describeStack: describeWebAssemblyStack,
  };
}

/** Lists the Go functions on the stack. V8's frames for WebAssembly have their names, but no source lines. */
function describeWebAssemblyStack(): readonly string[] {
  Error.stackTraceLimit = MAX_SEARCHED_FRAMES;
  const frames = new Error().stack?.matchAll(/^\s*at (\S+) \(wasm:/gm) ?? [];
  const names = Array.from(frames, ([, name = ""]) => name.replace(/^\$/, ""));
  // Drop names without a package prefix. They belong to the loop that dispatches Go's functions.
  return names
    .filter((name) => name.includes(".") && !name.startsWith("runtime."))
    .slice(0, MAX_PRINTED_FRAMES);
}
