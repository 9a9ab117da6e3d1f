/** A program that is ready to run in this thread. Each language's `worker.ts` creates one. */
import type { CreateEnvironment, RealTimeNeed, TestOptions } from "@gossip-glomers/engine";
import type { SavedFile } from "@gossip-glomers/trace";
import { isFolder } from "@gossip-glomers/trace/file-system";
import type { LoadableProgram } from "./loadable-program.ts";
import type { Recorder } from "./record/recorder.ts";
import { asSimulatedProcesses } from "./simulation/environment.ts";
import { findWidestReach, type IoReach } from "./simulation/io-reach.ts";
import { type MachineView, showEmptyFolders } from "./simulation/machine-view.ts";
import type { CreateProcess } from "./simulation/simulated-process.ts";
import type { VirtualHost } from "./simulation/virtual-host.ts";

const EMPTY_FOLDERS = showEmptyFolders(isFolder);

export interface LoadedProgram {
  /** Called once per run. */
  prepareRun(options: TestOptions, omitsSourceLines: boolean): CreateNodes;
  /** Like `prepareRun`, but records the executed lines. Absent if the program cannot be recorded. */
  prepareRecording?(options: TestOptions, recorder: Recorder): Promise<CreateNodes>;
  /**
   * Formats the program's frames on the current stack, innermost first. May be called at any point while a
   * node is running.
   */
  describeStack(): readonly string[];
  /** Present if the nodes can start real I/O, which virtual time does not wait for. Slows the run. */
  watchRealIo?(onFound: () => void): RealIoWatch;
  /** Removes what a run has left on the real disk. Also called if a node is stuck. */
  cleanUpRun?(): void;
  /** Swaps in another program, reusing whatever is still valid. Returns null if it cannot. */
  replace?(program: LoadableProgram): LoadedProgram | null;
  /** Ends the processes that the program keeps between runs. */
  close?(): void;
}

/** @param onStep - is called whenever a node is about to run */
export type CreateNodes = (onStep: (node: string) => void) => Nodes;

/** The nodes of one run. */
export interface Nodes {
  readonly environment: CreateEnvironment;
  /** Lists the files that the nodes wrote. Paths are relative to the run's folder. */
  listFiles(): readonly SavedFile[];
  /** Whether a node has asked its simulated disk for a path outside the data directory. */
  getIoReach(): IoReach;
}

export interface RealIoWatch {
  stop(): Promise<void>;
  /** If a node used real I/O, returns the reason to move to real time. */
  getNeed(): RealTimeNeed | undefined;
}

/** Runs each node as a process with its own disk. */
export function asProcesses(createProcess: CreateProcess, view: MachineView = EMPTY_FOLDERS): CreateNodes {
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
