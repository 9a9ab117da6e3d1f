/**
 * Keeps a server with Node's real modules out of the user's folder.
 *
 * A native addon or a child process resolves a relative path against the working directory, which all threads
 * of a process share. So the whole process moves to a scratch folder, and such servers take turns. Their I/O
 * can outlast a run, so the process moves back only after their workers have ended.
 */
import { constants, cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { RunFolders } from "@gossip-glomers/simulator/node";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import { createCopyRoot } from "../files/copy-roots.ts";
import type { SimulationWorker } from "./simulation-worker.ts";

/** Copies the user's files to a place below the empty folder `root`, and returns that place. */
export type CopyProject = (root: string) => Promise<string>;

/** The right to change the working directory. */
export interface Turn {
  /** Registers a worker that will run the server's code. */
  adopt(worker: SimulationWorker): void;
  /**
   * Moves to the folder in which the server loads, and returns a new data directory. Packages load only once,
   * and may remember both folders, so both outlive the runs.
   */
  enterForLoad(): string;
  /** Moves to a new copy of that folder, so that a run sees what the packages wrote, but no earlier run. */
  enterForRun(): void;
}

interface Project {
  readonly folders: RunFolders;
  readonly root: string;
  readonly workingDirectory: string;
}

/** The workers and project copies that were created since the process left the user's folder. */
interface Absence {
  readonly userDirectory: string;
  readonly workers: Set<SimulationWorker>;
  readonly projects: Map<CopyProject, Project>;
  latestRunRoot?: string;
}

let absence: Absence | null = null;
let lastTurn: Promise<unknown> = Promise.resolve();

/** Use this instead of `process.cwd()` in code that may run while a server has its turn. */
export function getUserDirectory(): string {
  return absence?.userDirectory ?? process.cwd();
}

export function withScratchDirectory<Result>(
  copyProject: CopyProject,
  work: (turn: Turn) => Promise<Result>,
): Promise<Result> {
  return enqueue(async () => {
    absence ??= { userDirectory: process.cwd(), workers: new Set(), projects: new Map() };
    const project = absence.projects.get(copyProject) ?? (await createProject(copyProject));
    absence.projects.set(copyProject, project);
    return work(createTurn(absence, project));
  });
}

/** Call this before code of the user's runs in this thread. A process that is about to exit need not. */
export async function returnToUserDirectory(): Promise<void> {
  if (absence === null) return;
  await enqueue(async () => {
    if (absence === null) return;
    const { userDirectory, workers, projects, latestRunRoot } = absence;
    await Promise.all([...workers].map((worker) => worker.endAndWait()));
    process.chdir(userDirectory);
    absence = null;
    removeCopy(latestRunRoot);
    for (const { folders, root } of projects.values()) {
      folders.remove();
      removeCopy(root);
    }
  });
}

function enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = lastTurn.then(work);
  lastTurn = Promise.allSettled([result]);
  return result;
}

async function createProject(copyProject: CopyProject): Promise<Project> {
  const root = createCopyRoot();
  const workingDirectory = await copyProject(root);
  return { folders: new RunFolders(), root, workingDirectory };
}

/** Ignores errors, because a node may have made a folder read-only. What remains is deleted when we exit. */
function removeCopy(root: string | undefined): void {
  if (root !== undefined) ifAccessible(() => rmSync(root, { recursive: true }));
}

function createTurn(current: Absence, { folders, root, workingDirectory }: Project): Turn {
  return {
    adopt: (worker) => void current.workers.add(worker),
    enterForLoad() {
      process.chdir(workingDirectory);
      return mkdtempSync(join(folders.prepareScratchFolder("data"), "packages-"));
    },
    enterForRun() {
      const runRoot = createCopyRoot();
      cpSync(root, runRoot, { recursive: true, verbatimSymlinks: true, mode: constants.COPYFILE_FICLONE });
      const directory = join(runRoot, relative(root, workingDirectory));
      mkdirSync(directory, { recursive: true });
      process.chdir(directory);
      removeCopy(current.latestRunRoot);
      current.latestRunRoot = runRoot;
    },
  };
}
