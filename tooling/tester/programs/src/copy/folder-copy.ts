/**
 * Copies the user's project for a run, so that nodes cannot change the user's files or see another run's.
 *
 * The copy has its usual path below a temporary root. Each folder on the way down links to its other entries.
 * So every relative path that works in the original works in the copy, and we never guess what a program needs.
 *
 * Invariant: we never write or delete through a link. A listing does not follow links, so all parents of a listed
 * path are real folders, and `rm` removes only the link itself.
 */
import { constants, mkdirSync, renameSync } from "node:fs";
import { copyFile, rm, utimes } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import type { CopyPlan } from "@gossip-glomers/host/build/executable";
import { createCopyRoot } from "@gossip-glomers/host/files/copy-roots";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import { trySymlink } from "@gossip-glomers/trace/store";
import { type FolderContents, listAll, listOriginals } from "./list-folder.ts";

/** Without `EXCL`, Node truncates each new file, which is slower. */
const COPY_MODE = constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE;

/** Node finishes all pending file operations before it exits, so a long queue would delay Ctrl-C. */
const MAX_PENDING_FILES = 64;

const MS_PER_SECOND = 1000;

export interface FolderCopy {
  /** The copy of a path is `join(root, path)`. */
  readonly root: string;
  /** Call this once the nodes have exited. Moves the files that they wrote in the current folder to `target`. */
  release(target: string): Promise<void>;
}

interface IdleCopy {
  readonly root: string;
  /** The user's files of which the copy has an intact version. It contains nothing else. */
  readonly originals: FolderContents;
}

/** The copies that no run is using. Updating one is much quicker than making another. */
const idleCopies: IdleCopy[] = [];

/** Returns a copy that no other run uses. */
export async function takeCopy(plan: CopyPlan): Promise<FolderCopy> {
  const originals = await listOriginals(plan);
  const { root, originals: previous } = idleCopies.pop() ?? { root: createCopyRoot(), originals: new Map() };
  for (const path of findChanges(previous, originals).keys()) {
    await rm(join(root, path), { recursive: true, force: true });
  }
  await createEntries(findChanges(originals, previous), root);
  const before = await listAll(root);

  async function release(target: string): Promise<void> {
    const after = await listAll(root);
    const changes = findChanges(after, before);
    moveFiles(changes, join(root, plan.directory), target);
    // Most runs change a few files, as Python does with its bytecode. The next run copies only those again.
    try {
      for (const path of changes.keys()) await rm(path, { recursive: true, force: true });
    } catch {
      // A node made a folder read-only. The copy is not reused, and is deleted when we exit.
      return;
    }
    const remaining = changes.size === 0 ? after : await listAll(root);
    const intact = originals.entries().filter(([path]) => remaining.has(join(root, path)));
    idleCopies.push({ root, originals: new Map(intact) });
  }
  return { root, release };
}

/** Copies into the empty folder `root`, and returns the path that the current folder has there. */
export async function copyFolder(plan: CopyPlan, root: string): Promise<string> {
  await createEntries(await listOriginals(plan), root);
  return join(root, plan.directory);
}

/** Returns the entries of `listing` that are absent from `other`, or differ there. */
function findChanges(listing: FolderContents, other: FolderContents): FolderContents {
  return new Map(listing.entries().filter(([path, { stamp }]) => other.get(path)?.stamp !== stamp));
}

async function createEntries(entries: FolderContents, root: string): Promise<void> {
  let copying: Promise<void>[] = [];
  for (const [path, entry] of entries) {
    const copy = join(root, path);
    if (entry.kind === "folder") mkdirSync(copy);
    else if (entry.kind === "link") trySymlink(entry.target, copy);
    else copying.push(copyWithTime(path, copy, entry.mtimeMs));
    if (copying.length < MAX_PENDING_FILES) continue;
    await Promise.all(copying);
    copying = [];
  }
  await Promise.all(copying);
}

/** Keeps the modification time, by which runtimes tell whether their compiled files are current. */
async function copyWithTime(original: string, copy: string, mtimeMs: number): Promise<void> {
  try {
    await copyFile(original, copy, COPY_MODE);
    await utimes(copy, mtimeMs / MS_PER_SECOND, mtimeMs / MS_PER_SECOND);
  } catch (error) {
    // Skip a missing or unreadable file, because the nodes could not read the original either.
    const code = error instanceof Error && "code" in error ? error.code : undefined;
    if (code !== "ENOENT" && code !== "EACCES") throw error;
  }
}

function moveFiles(entries: FolderContents, source: string, target: string): void {
  for (const [path, { kind }] of entries) {
    if (kind !== "file" || !isWithin(path, source)) continue;
    const destination = join(target, relative(source, path));
    // Ignore errors, so that the run still gets a verdict. A node may have made its folder read-only.
    ifAccessible(() => {
      mkdirSync(dirname(destination), { recursive: true });
      renameSync(path, destination);
    });
  }
}
