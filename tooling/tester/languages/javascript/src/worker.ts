/**
 * Loads a built JavaScript program or server module into a worker thread. If an earlier program modified
 * Node's built-in modules in this thread, those changes may remain.
 */
import { locateBundledScript } from "@gossip-glomers/host/bundled-script";
import { asProcesses, type LoadedProgram } from "@gossip-glomers/host/loaded-program";
import type { CreateProcess } from "@gossip-glomers/host/simulation/simulated-process";
import { loadJavaScript } from "./run/javascript-process.ts";
import type { JavaScriptProgram } from "./run/program.ts";
import { ThreadedProcess } from "./run/threaded-process.ts";
import { removeDataDirectories } from "./server/data-directories.ts";
import { loadServer } from "./server/load-server.ts";
import type { ServerProgram } from "./server/program.ts";
import { REAL_FILES } from "./server/real-files.ts";

export type Program = JavaScriptProgram | ServerProgram;

/**
 * @param dataDirectory - see `loadServer`
 * @throws {InvalidValue} if a server's module throws, or lacks an export
 */
export function loadProgram(program: Program, dataDirectory?: string): Promise<LoadedProgram> {
  if (program.language === "javascript") return loadProcesses(program);
  return loadServer(program, dataDirectory).finally(removeDataDirectories);
}

async function loadProcesses(program: JavaScriptProgram): Promise<LoadedProgram> {
  const view = program.machine === undefined ? undefined : REAL_FILES;
  if (program.mayBlock) {
    const url = locateBundledScript("process-thread.js");
    const createThreadedProcess: CreateProcess = (system) => new ThreadedProcess(system, program, url);
    return { prepareRun: () => asProcesses(createThreadedProcess, view), describeStack: () => [] };
  }
  const { createProcess, prepareRecording, describeStack } = await loadJavaScript(program);
  return {
    prepareRun: (_options, omitsSourceLines) =>
      asProcesses((system) => createProcess(system, omitsSourceLines), view),
    prepareRecording: async (_options, recorder) => asProcesses(await prepareRecording(recorder), view),
    describeStack,
  };
}
