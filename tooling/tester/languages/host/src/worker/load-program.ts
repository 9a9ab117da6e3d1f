/** Loads a built program into a worker thread. */
import type { CreateEnvironment, TestOptions } from "@gossip-glomers/engine";
import type { SavedFile } from "@gossip-glomers/trace";
import { isFolder } from "@gossip-glomers/trace/file-system";
import { loadGoProgram } from "../go/run/go-instance.ts";
import { checkRacesAndLocks } from "../go/run/hooks-host.ts";
import { asSimulatedProcesses } from "../host/environment.ts";
import { findWidestReach, type IoReach } from "../host/io-reach.ts";
import { type MachineView, showEmptyFolders } from "../host/machine-view.ts";
import type { CreateProcess } from "../host/simulated-process.ts";
import type { VirtualHost } from "../host/virtual-host.ts";
import { loadJavaScript } from "../javascript/run/javascript-process.ts";
import { ThreadedProcess } from "../javascript/run/threaded-process.ts";
import type { LoadableProgram } from "../loadable-program.ts";
import { type LoadedPython, loadPython } from "../python/run/load-python.ts";
import type { Recorder } from "../record/recorder.ts";
import { loadRust } from "../rust/run/load-rust.ts";
import { describeServerStack, loadServer } from "../server/load-server.ts";
import { REAL_FILES } from "../server/real-files.ts";

/** In the bundle, this file is next to the worker's entry point. */
const PROCESS_THREAD_URL = new URL("./process-thread.js", import.meta.url);

const EMPTY_FOLDERS = showEmptyFolders(isFolder);

const MAX_SEARCHED_FRAMES = 50;
const MAX_PRINTED_FRAMES = 10;

/** The nodes of one run. */
export interface Nodes {
  readonly environment: CreateEnvironment;
  /** Lists the files that the nodes wrote. Paths are relative to the run's folder. */
  listFiles(): readonly SavedFile[];
  /** Whether a node has asked its simulated disk for a path outside the data directory. */
  getIoReach(): IoReach;
}

/** @param onStep - is called whenever a node is about to run */
export type CreateNodes = (onStep: (node: string) => void) => Nodes;

export interface LoadedProgram {
  /** Called once per run. */
  prepareRun(options: TestOptions, omitsSourceLines?: boolean): CreateNodes;
  /**
   * Absent if the program cannot be recorded: Rust without hooks, or JavaScript with a thread per process.
   */
  prepareRecording?(options: TestOptions, recorder: Recorder): Promise<CreateNodes>;
  /**
   * Formats the program's frames on the current stack, innermost first. May be called at any point while the
   * guest is running.
   */
  describeStack(): readonly string[];
  /** Swaps in another program, reusing whatever is still valid. Returns null if it cannot. */
  replace?(program: LoadableProgram): LoadedProgram | null;
  /** Ends the processes that the program keeps between runs. */
  close?(): void;
}

/**
 * Loads a program. A worker can be reused for programs in the same language. If an earlier JavaScript program
 * modified Node's built-in modules, those changes may remain.
 *
 * @param dataDirectory - see `loadServer`
 * @throws {InvalidValue} if a server's module throws, or lacks an export
 */
export async function loadProgram(program: LoadableProgram, dataDirectory?: string): Promise<LoadedProgram> {
  switch (program.language) {
    case "go":
      return {
        prepareRun: ({ preemptMs }) =>
          asProcesses(loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0))),
        prepareRecording: async ({ preemptMs }, recorder) =>
          asProcesses(loadGoProgram(program, checkRacesAndLocks(preemptMs ?? 0, recorder))),
        describeStack: describeWebAssemblyStack,
      };
    case "javascript": {
      const view = program.machine === undefined ? EMPTY_FOLDERS : REAL_FILES;
      if (program.mayBlock) {
        const createThreadedProcess: CreateProcess = (system) =>
          new ThreadedProcess(system, program, PROCESS_THREAD_URL);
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
    case "python":
      return wrapPython(loadPython(program));
    case "rust": {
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
    case "server": {
      const { createEnvironment, prepareRecording } = await loadServer(program, dataDirectory);
      return {
        prepareRun: (_options, omitsSourceLines = false) =>
          withoutFiles((onStep) => createEnvironment(onStep, omitsSourceLines)),
        prepareRecording: async (_options, recorder) => withoutFiles(await prepareRecording(recorder)),
        describeStack: () => describeServerStack(program),
      };
    }
  }
}

function wrapPython({ prepareRun, describeStack, replace, close }: LoadedPython): LoadedProgram {
  return {
    prepareRun: ({ preemptMs }) => asProcesses(prepareRun(preemptMs ?? 0)),
    prepareRecording: async ({ preemptMs }, recorder) => asProcesses(prepareRun(preemptMs ?? 0, recorder)),
    describeStack,
    replace: (program) => (program.language === "python" ? wrapPython(replace(program)) : null),
    close,
  };
}

/** Runs each node as a process with its own disk. */
function asProcesses(createProcess: CreateProcess, view: MachineView = EMPTY_FOLDERS): CreateNodes {
  return (onStep) => {
    const createEnvironment = asSimulatedProcesses(createProcess, onStep, view);
    const hosts: VirtualHost[] = [];
    return {
      environment(options) {
        const created = createEnvironment(options);
        hosts.push(created.host);
        return created;
      },
      listFiles: () =>
        hosts
          .flatMap((host) => host.listDataFiles())
          .map(({ path, content }) => ({ path: `data/${path}`, content })),
      getIoReach: () => findWidestReach(hosts.map((host) => host.ioReach)),
    };
  };
}

function withoutFiles(createEnvironment: (onStep: (node: string) => void) => CreateEnvironment): CreateNodes {
  return (onStep) => ({
    environment: createEnvironment(onStep),
    listFiles: () => [],
    getIoReach: () => "none",
  });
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
