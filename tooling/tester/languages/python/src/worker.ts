/** Loads a built Python program into a worker thread. */
import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import { asProcesses, type LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { PythonProgram } from "./program.ts";
import { type LoadedPython, loadPython } from "./run/load-python.ts";

export type Program = PythonProgram;

export function loadProgram(program: Program): LoadedProgram {
  return toLoadedProgram(loadPython(program));
}

function toLoadedProgram({ prepareRun, describeStack, replace, close }: LoadedPython): LoadedProgram {
  return {
    prepareRun: ({ preemptMs }) => asProcesses(prepareRun(preemptMs ?? 0)),
    prepareRecording: async ({ preemptMs }, recorder) => asProcesses(prepareRun(preemptMs ?? 0, recorder)),
    describeStack,
    replace: (program) => (isPython(program) ? toLoadedProgram(replace(program)) : null),
    close,
  };
}

function isPython(program: LoadableProgram): program is PythonProgram {
  return program.language === "python";
}
