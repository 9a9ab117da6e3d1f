/** Loads a built Rust program into a worker thread. */
import { asProcesses, type LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { RustProgram } from "./program.ts";
import { loadRust } from "./run/load-rust.ts";

export type Program = RustProgram;

export function loadProgram(program: Program): LoadedProgram {
  const { prepareRun, close } = loadRust(program);
  return {
    prepareRun: ({ preemptMs }, omitsSourceLines = false) =>
      asProcesses(prepareRun(preemptMs ?? 0, omitsSourceLines)),
    ...(program.hasHooks && {
      prepareRecording: async ({ preemptMs }, recorder) =>
        asProcesses(prepareRun(preemptMs ?? 0, false, recorder)),
    }),
    describeStack: () => [],
    close,
  };
}
