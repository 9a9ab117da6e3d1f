/**
 * Keeps a run's nodes from changing the user's files, and from sharing files with another run. A scratch
 * folder mirrors the file system's root, and contains the nodes' working directory and home at their usual
 * paths.
 *
 * Invariant: a scratch folder links only to installed packages and our cache. It never links to a user's own
 * file, because a node could write through the link.
 */
import { constants, existsSync, linkSync, lstatSync, mkdirSync, realpathSync, renameSync } from "node:fs";
import { copyFile, mkdir, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";
import { findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import type { Executable, FileCopy } from "@gossip-glomers/host/build/executable";
import { listEntries } from "@gossip-glomers/host/files/project-files";
import type { RunFolders } from "@gossip-glomers/simulator/node";
import { trySymlink } from "@gossip-glomers/trace/store";

/** Environment variables that point to the user's folders. A program or its runtime may store files there. */
const FOLDER_VARIABLES = /^(HOME|XDG_\w+_HOME|INIT_CWD|OLDPWD|DENO_DIR|BUN_INSTALL)$/;

/** A program that is set up to start in its scratch folders, if it has any. */
export interface EnteredProgram extends Executable {
  /** Turns the paths of copied files in a line of a log back into the user's paths. */
  restorePaths?(line: string): string;
  /** Moves the files that the nodes wrote in a copy of the project to where `RunFolders` collects them. */
  collectWrittenFiles?(): void;
  /** Lists the user's files whose copies the nodes both read and changed. Call it before collecting them. */
  listStateFiles?(): readonly string[];
}

export async function enterScratchFolders(program: Executable, folders: RunFolders): Promise<EnteredProgram> {
  const { scratch } = program;
  if (scratch === undefined) return program;
  const root = realpathSync(folders.prepareScratchFolder("root"));
  const prepareStandIn = (folder: string): string =>
    folders.prepareScratchFolder(join("root", join("/", folder)));

  const cwd = program.cwd === undefined ? folders.prepareOwnWorkingDirectory() : prepareStandIn(program.cwd);
  const env: NodeJS.ProcessEnv = { ...program.env, PWD: cwd };
  if (program.keepsHome !== true) {
    for (const name of ["TMPDIR", "TMP", "TEMP"]) env[name] = folders.prepareScratchFolder("tmp");
    for (const [name, folder] of findUserFolders(program)) env[name] = prepareStandIn(folder);
    linkCompilerCache(root);
  }
  if (scratch === "empty") return { ...program, cwd, env };

  await copyToScratch(scratch, program.cwd ?? "/", root);
  // `Date.now` rounds down, and file times do not.
  const copiedAtMs = Date.now() + 1;
  const toCopy = (word: string): string => (word === scratch.script ? join(root, word) : word);
  return {
    ...program,
    file: toCopy(program.file),
    args: program.args.map(toCopy),
    cwd,
    env,
    restorePaths: (line) => line.replaceAll(`${root}/`, "/"),
    listStateFiles: () => scratch.files.filter((file) => wasReadAndChanged(join(root, file), copiedAtMs)),
    collectWrittenFiles() {
      if (program.cwd !== undefined) moveNewerFiles(cwd, folders.prepareOwnWorkingDirectory(), copiedAtMs);
    },
  };
}

/** Copies files to their usual paths below `root`. Returns the path that `directory` has there. */
export async function copyToScratch(copy: FileCopy, directory: string, root: string): Promise<string> {
  const { files, folders, packageFolders = [] } = copy;
  const parents = [...files, ...packageFolders].map((path) => dirname(path));
  // Copy asynchronously, because this thread may be delivering the messages of another run.
  for (const folder of new Set([directory, ...folders, ...parents]))
    await mkdir(join(root, folder), { recursive: true });
  // Skip a missing or unreadable file. The nodes could not have read the original either.
  await Promise.allSettled(files.map((file) => copyFile(file, join(root, file), constants.COPYFILE_FICLONE)));
  linkPlaceholders(copy, root);
  for (const folder of packageFolders) {
    // The code may name a file in a package, which then has a copy. The link must replace it.
    await rm(join(root, folder), { recursive: true, force: true });
    trySymlink(folder, join(root, folder));
  }
  return join(root, directory);
}

/** Returns the user's home and similar folders, keyed by the environment variables that point to them. */
export function findUserFolders({ env }: Pick<Executable, "env">): ReadonlyMap<string, string> {
  const folders = new Map([["HOME", homedir()]]);
  for (const [name, value = ""] of Object.entries({ ...process.env, ...env })) {
    if (FOLDER_VARIABLES.test(name) && isAbsolute(value)) folders.set(name, value);
  }
  return folders;
}

/** Shares our launcher's compile cache. Without it, each node would load the TypeScript compiler. */
function linkCompilerCache(root: string): void {
  const cache = findCacheFolder("typescript");
  if (!existsSync(cache)) return;
  mkdirSync(dirname(join(root, cache)), { recursive: true });
  trySymlink(cache, join(root, cache));
}

/**
 * Hard-links the placeholder files into the scratch folder. We detect reads by a placeholder's access time.
 * Hard links share that time, so we can still check it after deleting the scratch folder.
 */
function linkPlaceholders({ placeholders }: FileCopy, root: string): void {
  for (const [file, placeholder] of placeholders ?? []) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    linkSync(placeholder, join(root, file));
  }
}

function wasReadAndChanged(path: string, sinceMs: number): boolean {
  try {
    const { atimeMs, mtimeMs } = lstatSync(path);
    return atimeMs > sinceMs && mtimeMs > sinceMs;
  } catch {
    // A node has deleted the file, or replaced its folder.
    return false;
  }
}

function moveNewerFiles(source: string, target: string, sinceMs: number): void {
  for (const entry of listEntries(source)) {
    const path = join(source, entry.name);
    if (entry.isDirectory()) moveNewerFiles(path, join(target, entry.name), sinceMs);
    try {
      if (!entry.isFile() || lstatSync(path).mtimeMs <= sinceMs) continue;
      mkdirSync(target, { recursive: true });
      renameSync(path, join(target, entry.name));
    } catch {
      // Skip the file, so that the run still gets a verdict. A node may have made its folder read-only.
    }
  }
}
