/**
 * Keeps a target folder for each workspace in the user's cache. In a shared folder, Cargo would confuse
 * crates with the same name. A folder is deleted once its workspace is gone, or has not been built for
 * 30 days.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync } from "node:fs";
import { dirname, join } from "node:path";
import { findCacheFolder, isCached } from "@gossip-glomers/host/build/build-cache";
import { listEntries } from "@gossip-glomers/host/files/project-files";
import { statIfPresent, writeAtomically } from "@gossip-glomers/trace/file-system";
import type { CargoBinary } from "./crate.ts";

type NamedBinary = Pick<CargoBinary, "workspace" | "name">;

/** Contains the workspace's path. Its modification time records the last build. */
const OWNER_FILE = "workspace.txt";

/** Unused target folders are deleted after this time, because each takes hundreds of megabytes. */
const MAX_IDLE_MS = 30 * 24 * 3_600_000;

/** Keep several versions of a binary, because another command may still be using an older one. */
const KEPT_VERSIONS = 4;

export function locateTargetFolder({ workspace }: Pick<CargoBinary, "workspace">): string {
  return join(findCacheFolder("rust"), "targets", hash(workspace));
}

/**
 * Marks this workspace's target folder as used, and deletes the folders of removed or long-unused workspaces.
 */
export function claimTargetFolder(binary: Pick<CargoBinary, "workspace">): void {
  const own = locateTargetFolder(binary);
  mkdirSync(own, { recursive: true });
  writeAtomically(join(own, OWNER_FILE), binary.workspace);
  for (const { name } of listEntries(dirname(own))) {
    const folder = join(dirname(own), name);
    try {
      if (isAbandoned(folder)) rmSync(folder, { recursive: true, force: true });
    } catch {
      // Another command is creating or deleting it.
    }
  }
}

function isAbandoned(folder: string): boolean {
  const path = join(folder, OWNER_FILE);
  return Date.now() - statSync(path).mtimeMs > MAX_IDLE_MS || !existsSync(readFileSync(path, "utf8"));
}

/**
 * Copies the executable and returns the copy's path. Later builds do not overwrite the copy, so all runs of a
 * command test the same version.
 */
export function keepVersion(binary: NamedBinary, executable: string): string {
  const content = readFileSync(executable);
  const folder = join(locateVersions(binary), hash(content));
  const copy = join(folder, binary.name);
  mkdirSync(folder, { recursive: true });
  if (!isCached(copy)) writeAtomically(copy, content, 0o755);
  utimesSync(folder, new Date(), new Date());

  for (const old of listVersions(binary).slice(KEPT_VERSIONS)) rmSync(old, { recursive: true, force: true });
  return copy;
}

/** Returns the executable that most recently ran in virtual time, or null. */
export function findLatestVersion(binary: NamedBinary): string | null {
  const [folder] = listVersions(binary);
  if (folder === undefined) return null;
  const executable = join(folder, binary.name);
  return isCached(executable) ? executable : null;
}

/** Lists the folders of a binary's versions, most recently used first. */
function listVersions(binary: NamedBinary): readonly string[] {
  const versions = locateVersions(binary);
  const getLastUse = (path: string): number => statIfPresent(path)?.mtimeMs ?? 0;
  const folders = listEntries(versions).map(({ name }) => join(versions, name));
  return folders.sort((a, b) => getLastUse(b) - getLastUse(a));
}

function locateVersions(binary: NamedBinary): string {
  return join(locateTargetFolder(binary), "versions", binary.name);
}

function hash(content: string | Buffer): string {
  return createHash("sha256").update(content).digest("hex").slice(0, 12);
}
