/**
 * Decides what a copy contains. If the project exceeds a limit, the copy omits its largest entries until it fits.
 * It does not link to them, because a node could then delete the originals.
 */
import { realpathSync } from "node:fs";
import { basename, join } from "node:path";
import type { CopyPlan } from "@gossip-glomers/host/build/executable";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { isManifest, isSource } from "@gossip-glomers/host/files/source-tree";
import { ifAccessible, listEntries, statIfPresent } from "@gossip-glomers/trace/file-system";
import { findProject, isPackage } from "./find-project.ts";
import { isCopied, readOriginal, walkOriginals } from "./list-folder.ts";

export const LIMITS = { entries: 20_000, bytes: 500 * 2 ** 20 } as const;

type Unit = keyof typeof LIMITS;

/** A file or folder that the copy contains or omits as a whole. */
interface OmittableEntry extends Record<Unit, number> {
  readonly path: string;
  /** The files in it that exceed the limit on their own. They are always omitted, and do not count. */
  readonly hugeFiles: string[];
}

/**
 * Caches the folders that exceed a limit, keyed by path and modification time. A command plans a copy for
 * each part, and would otherwise measure them again.
 */
const oversizedFolders = new Set<string>();

/** Returns the folder that a copy for `directory` covers. */
export function findCopiedFolder(directory: string): string {
  const project = findProject(directory);
  // The project's copy would only link to a directory in `node_modules`, for example.
  return isCopied(join(directory, "file"), project) ? project : directory;
}

/**
 * @param directory - the user's current folder
 * @param programPaths - absolute paths that the copy never omits. It may omit entries of a folder among them.
 */
export async function planCopy(
  directory: string,
  programPaths: readonly string[],
  folder: string = findCopiedFolder(directory),
): Promise<CopyPlan> {
  const targets = programPaths.map((path) => ifAccessible(() => realpathSync(path)) ?? path);
  const requiredPaths = [directory, ...programPaths, ...targets];
  const candidates: OmittableEntry[] = [];
  const omittedDataFiles: string[] = [];

  const paths = [folder];
  // The iterator also visits the paths that the loop appends.
  for (const path of paths) {
    const isRequired = requiredPaths.some((required) => isWithin(required, path));
    // Split a package too, so that its code stays in the copy without its large cache or build output.
    if (!isRequired && !isPackage(path) && basename(path) !== "node_modules") {
      candidates.push(await measure(path, folder));
      continue;
    }
    const { children } = await readOriginal(path, folder);
    const dataFiles = new Set(children.length > LIMITS.entries ? listDataFiles(path) : []);
    for (const child of children) {
      if (dataFiles.has(child) && !requiredPaths.includes(child)) omittedDataFiles.push(child);
      else paths.push(child);
    }
  }

  const fitting = dropLargest(dropLargest(candidates, "bytes"), "entries");
  const dropped = new Set(candidates).difference(new Set(fitting));
  const omitted = [...dropped].map(({ path }) => path);
  const hugeFiles = fitting.flatMap((candidate) => candidate.hugeFiles);
  return { folder, directory, omitted: new Set([...omitted, ...hugeFiles, ...omittedDataFiles]) };
}

/**
 * Plans the copy for `--module`. If the module is outside the workspace, the copy covers only `directory`,
 * because such a module cannot reach the workspace's packages.
 */
export function planModuleCopy(directory: string, entry: string): Promise<CopyPlan> {
  const project = findCopiedFolder(directory);
  return planCopy(directory, [entry], isWithin(realpathSync(entry), project) ? project : directory);
}

/**
 * Lists the data files directly inside a folder. If the folder has too many entries, we omit these files
 * first. Otherwise we would omit its subfolders, which are larger but may contain code.
 */
function listDataFiles(folder: string): readonly string[] {
  const isData = (name: string): boolean => !name.startsWith(".") && !isSource(name) && !isManifest(name);
  const files = listEntries(folder).filter((entry) => entry.isFile() && isData(entry.name));
  return files.map(({ name }) => join(folder, name));
}

/**
 * Counts the entries and bytes at and below `path`. Stops once a limit is exceeded, so that a huge folder
 * takes no longer.
 */
async function measure(path: string, project: string): Promise<OmittableEntry> {
  const stamp = `${path} ${statIfPresent(path)?.mtimeMs}`;
  const oversized = { path, entries: Infinity, bytes: Infinity, hugeFiles: [] };
  if (oversizedFolders.has(stamp)) return oversized;
  const candidate: OmittableEntry = { path, entries: 0, bytes: 0, hugeFiles: [] };
  for await (const [file, entry] of walkOriginals(path, project)) {
    const bytes = entry.kind === "file" ? entry.bytes : 0;
    if (bytes > LIMITS.bytes) candidate.hugeFiles.push(file);
    else candidate.bytes += bytes;
    candidate.entries++;
    if (candidate.entries <= LIMITS.entries && candidate.bytes <= LIMITS.bytes) continue;
    oversizedFolders.add(stamp);
    return oversized;
  }
  return candidate;
}

/** Returns the smallest candidates that together stay within the limit. */
function dropLargest(candidates: readonly OmittableEntry[], unit: Unit): readonly OmittableEntry[] {
  const fitting: OmittableEntry[] = [];
  let total = 0;
  for (const candidate of candidates.toSorted((a, b) => a[unit] - b[unit])) {
    total += candidate[unit];
    if (total > LIMITS[unit]) break;
    fitting.push(candidate);
  }
  return fitting;
}
