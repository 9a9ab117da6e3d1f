/**
 * Keeps a server that uses Node's real modules, such as `fs`, from changing the user's folder.
 *
 * A native addon or a child process resolves a relative path against the working directory, which all threads
 * of a process share. So the whole process moves to a scratch folder, and only one such server runs at a
 * time. Their I/O can outlast a run, so the process moves back only after their workers have ended.
 */
import { constants, cpSync, lstatSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { RunFolders } from "@gossip-glomers/simulator/node";
import { ifAccessible, listNames } from "@gossip-glomers/trace/file-system";
import type { CopyPlan } from "../build/executable.ts";
import { createCopyRoot } from "../files/copy-roots.ts";
import { setCopyRoot } from "./current-copy.ts";
import type { SimulationWorker } from "./simulation-worker.ts";

export interface ProjectCopier {
  /** Copies the user's folder to its own path below the empty folder `root`, and returns the copy's path. */
  copy(root: string): Promise<string>;
  /** Set once `copy` has been called. */
  readonly plan?: CopyPlan | undefined;
}

/** The exclusive right to change the process's working directory. Its holder loads or runs one server. */
export interface DirectoryLock {
  /** Registers a worker that will run the server's code. */
  adopt(worker: SimulationWorker): void;
  /**
   * Moves to the folder in which the server loads, and returns a new data directory. Packages load only once,
   * and may remember both folders, so both outlive the runs.
   */
  enterForLoad(): string;
  /**
   * Moves to an unchanged copy of that folder. A run then sees the files written during the load, but not an
   * earlier run's.
   */
  enterForRun(): void;
}

interface Project {
  readonly folders: RunFolders;
  readonly root: string;
  readonly workingDirectory: string;
}

/** The workers and project copies that were created since the process left the user's folder. */
interface ScratchSession {
  readonly userDirectory: string;
  readonly workers: Set<SimulationWorker>;
  readonly projects: Map<ProjectCopier, Project>;
  /** The latest run's copy. `stamp` fingerprints that copy and its source, as they were before the run. */
  latestRun?: { readonly root: string; readonly stamp: string };
}

let session: ScratchSession | null = null;
let queueTail: Promise<unknown> = Promise.resolve();

/** Use this instead of `process.cwd()` in code that may run while a server holds the lock. */
export function getUserDirectory(): string {
  return session?.userDirectory ?? process.cwd();
}

/** Waits for the lock, and then runs `work`. Copies the project on first use. */
export function withScratchDirectory<Result>(
  copier: ProjectCopier,
  work: (lock: DirectoryLock) => Promise<Result>,
): Promise<Result> {
  return enqueue(async () => {
    session ??= { userDirectory: process.cwd(), workers: new Set(), projects: new Map() };
    const project = session.projects.get(copier) ?? (await createProject(copier));
    session.projects.set(copier, project);
    return work(createLock(session, project));
  });
}

/**
 * Ends the servers' workers, restores the working directory and deletes the copies. Call this before the
 * user's code runs in this thread. A process that is about to exit need not call it.
 */
export async function returnToUserDirectory(): Promise<void> {
  if (session === null) return;
  await enqueue(async () => {
    if (session === null) return;
    const { userDirectory, workers, projects, latestRun } = session;
    await Promise.all([...workers].map((worker) => worker.endAndWait()));
    process.chdir(userDirectory);
    setCopyRoot("");
    session = null;
    removeCopy(latestRun?.root);
    for (const { folders, root } of projects.values()) {
      folders.remove();
      removeCopy(root);
    }
  });
}

/** Runs `work` after all earlier work has settled. */
function enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = queueTail.then(work);
  queueTail = Promise.allSettled([result]);
  return result;
}

async function createProject(copier: ProjectCopier): Promise<Project> {
  const root = createCopyRoot();
  const workingDirectory = await copier.copy(root);
  return { folders: new RunFolders(), root, workingDirectory };
}

/** Ignores errors, because a node may have made a folder read-only. What remains is deleted when we exit. */
function removeCopy(root: string | undefined): void {
  if (root !== undefined) ifAccessible(() => rmSync(root, { recursive: true }));
}

function createLock(current: ScratchSession, { folders, root, workingDirectory }: Project): DirectoryLock {
  return {
    adopt: (worker) => void current.workers.add(worker),
    enterForLoad() {
      process.chdir(workingDirectory);
      setCopyRoot(root);
      return mkdtempSync(join(folders.prepareScratchFolder("data"), "packages-"));
    },
    enterForRun() {
      const previous = current.latestRun;
      // Reuse the last run's copy if nothing has changed, because copying a large folder takes longer than a run.
      const isReusable =
        previous !== undefined && previous.stamp === stampTree(root) + stampTree(previous.root);
      const runRoot = isReusable ? previous.root : duplicate(root);
      const directory = join(runRoot, relative(root, workingDirectory));
      mkdirSync(directory, { recursive: true });
      process.chdir(directory);
      setCopyRoot(runRoot);
      if (isReusable) return;
      removeCopy(previous?.root);
      current.latestRun = { root: runRoot, stamp: stampTree(root) + stampTree(runRoot) };
    },
  };
}

function duplicate(root: string): string {
  const copy = createCopyRoot();
  // Keep the old times, so that a write within the same tick of the file system's clock changes the stamp.
  const options = { recursive: true, verbatimSymlinks: true, preserveTimestamps: true };
  cpSync(root, copy, { ...options, mode: constants.COPYFILE_FICLONE });
  return copy;
}

/** Returns a text that changes whenever anything at or below `path` does. Does not follow links. */
function stampTree(path: string): string {
  const stats = ifAccessible(() => lstatSync(path));
  const names = stats?.isDirectory() ? listNames(path) : [];
  const children = names.map((name) => stampTree(join(path, name)));
  return `${path} ${stats?.size} ${stats?.mtimeMs} ${stats?.ctimeMs}\n${children.join("")}`;
}
