/** Loads a built program into a worker thread. */
import type { TestOptions } from "@gossip-glomers/engine";
import { loadGoProgram } from "../go/run/go-guest.ts";
import { checkRacesAndLocks } from "../go/run/hooks-host.ts";
import type { GuestProgram } from "../guest-program.ts";
import type { CreateGuest } from "../host/guest.ts";
import { loadJavaScript } from "../javascript/run/javascript-guest.ts";
import { ThreadedGuest } from "../javascript/run/threaded-guest.ts";
import type { Recorder } from "../record/recorder.ts";

/** The bundle has this entry point beside the worker's. */
const PROCESS_THREAD_URL = new URL("./process-thread.js", import.meta.url);

const MAX_SEARCHED_FRAMES = 50;
const MAX_PRINTED_FRAMES = 10;

export interface LoadedProgram {
  /** Called once per run. */
  prepareRun(options: TestOptions, omitsSourceLines?: boolean): CreateGuest;
  /** Absent if each process has a thread of its own, which a recorder cannot follow. */
  prepareRecording?(options: TestOptions, recorder: Recorder): Promise<CreateGuest>;
  /** Formats the program's frames on the current stack, innermost first. The guest may be anywhere in a step. */
  describeStack(): readonly string[];
}

/** Called once per thread, except that `--watch` loads each new build of a Go program. */
export function loadProgram(program: GuestProgram): LoadedProgram {
  switch (program.language) {
    case "go":
      return {
        prepareRun: ({ preemptMs }) => loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0)),
        prepareRecording: async ({ preemptMs }, recorder) =>
          loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0, recorder)),
        describeStack: describeWebAssemblyStack,
      };
    case "javascript": {
      if (program.mayBlock) {
        const createThreadedGuest: CreateGuest = (system) =>
          new ThreadedGuest(system, program, PROCESS_THREAD_URL);
        return { prepareRun: () => createThreadedGuest, describeStack: () => [] };
      }
      const { createGuest, prepareRecording, describeStack } = loadJavaScript(program);
      return {
        prepareRun: (_options, omitsSourceLines) => (system) => createGuest(system, omitsSourceLines),
        prepareRecording: (_options, recorder) => prepareRecording(recorder),
        describeStack,
      };
    }
  }
}

/** Lists the Go functions on the stack. V8's frames for WebAssembly have their names, but no source lines. */
function describeWebAssemblyStack(): readonly string[] {
  Error.stackTraceLimit = MAX_SEARCHED_FRAMES;
  const frames = new Error().stack?.matchAll(/^\s*at (\S+) \(wasm:/gm) ?? [];
  const names = Array.from(frames, ([, name = ""]) => name.replace(/^\$/, ""));
  // Names without a package belong to the loop that dispatches Go's functions.
  return names
    .filter((name) => name.includes(".") && !name.startsWith("runtime."))
    .slice(0, MAX_PRINTED_FRAMES);
}
