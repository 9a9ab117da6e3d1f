/**
 * Lists the entries that a copy of the user's folder must contain, and the entries that an existing copy
 * contains. Comparing the two listings shows which entries to update.
 */
import { existsSync, lstatSync, readlinkSync, realpathSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { CopyPlan } from "@gossip-glomers/host/build/executable";
import { GENERATED_FOLDER_MARKS, isWithin, RUN_FOLDER } from "@gossip-glomers/host/files/project-files";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import { RunFolders } from "@gossip-glomers/simulator/node";
import {
  hasExecuteBit,
  ifAccessible,
  listAncestors,
  listNames,
  statIfPresent,
} from "@gossip-glomers/trace/file-system";
import { findWorkspaceLinks, listWorkspaceShims } from "./workspace-links.ts";

/** By convention, programs keep their own files in this subfolder of `node_modules`. */
const CACHE_NAME = ".cache";

const LIBRARY = /\.(jar|node|dylib|so[.\d]*)$/;

/** A path such as `/dev/stderr` leads to a different file in each process, so we never copy its target. */
const PER_PROCESS_PATH = /^\/(dev|proc)\//;

/** Two entries at one path have the same `stamp` only if the entry has not changed in between. */
export type Entry = { readonly stamp: string } & (
  | { readonly kind: "folder" }
  | { readonly kind: "link"; readonly target: string }
  | { readonly kind: "file"; readonly bytes: number; readonly mtimeMs: number }
);

/** Keyed by absolute path. A folder precedes its entries. */
export type FolderContents = ReadonlyMap<string, Entry>;

/**
 * The stamp omits a folder's permissions, so that an update never replaces a folder whose entries it keeps.
 */
const FOLDER: Entry = { kind: "folder", stamp: "folder" };

/**
 * The result of reading one path during a walk: the entries to add to the listing, and the paths to read
 * next.
 */
interface PathContents {
  readonly entries: readonly (readonly [string, Entry])[];
  /** The paths below this one that remain to be read. */
  readonly children: readonly string[];
}

const NOTHING: PathContents = { entries: [], children: [] };

type Entries = AsyncIterable<readonly [string, Entry]>;

/** Lists the entries of a copy by their original paths, including the links around it. */
export async function listOriginals({ folder, omitted }: CopyPlan): Promise<FolderContents> {
  const contents = walk([folder], async (path) => (omitted.has(path) ? NOTHING : readOriginal(path, folder)));
  const listing = new Map([...listSurroundings(folder), ...(await Array.fromAsync(contents))]);
  // The copy's root stands for `/`, and exists already.
  listing.delete("/");
  return listing;
}

/** Yields the entries that a complete copy of `project` contains at and below `top`. */
export function walkOriginals(top: string, project: string): Entries {
  return walk([top], (path) => readOriginal(path, project));
}

/** Lists everything below `root`, without following links. */
export async function listAll(root: string): Promise<FolderContents> {
  return new Map(await Array.fromAsync(walk(await listChildren(root), readCopy)));
}

/** Whether the copy of `folder` has its own version of a file, rather than a link that leads to the original. */
export function isCopied(file: string, folder: string): boolean {
  if (!isWithin(file, folder)) return false;
  const parents = listAncestors(dirname(file)).filter((parent) => !isWithin(folder, parent));
  return parents.every((parent) => chooseTreatment(parent, listNames(parent)) === "copy");
}

/**
 * Decides how a subfolder appears in the copy. Folders that Git ignores are copied too, because a node's
 * `data` folder is usually one of them.
 */
function chooseTreatment(
  folder: string,
  names: readonly string[],
): "copy" | "link" | "link packages" | "skip" {
  const name = basename(folder);
  if (RUN_FOLDER.test(name) || name.startsWith(RunFolders.PREFIX)) return "skip";
  // Deno cannot load packages through separate links in a `node_modules` that it manages, so we link all of that.
  if (name === "node_modules") return names.includes(".deno") ? "link" : "link packages";
  const isGenerated = names.some((each) => GENERATED_FOLDER_MARKS.has(each));
  return isGenerated || name === ".git" ? "link" : "copy";
}

async function* walk(tops: readonly string[], read: (path: string) => Promise<PathContents>): Entries {
  const paths = [...tops];
  // The iterator also visits the paths that the loop appends.
  for (const path of paths) {
    const { entries, children } = await read(path);
    yield* entries;
    for (const child of children) paths.push(child);
  }
}

/**
 * Reads asynchronously, because this thread may be delivering the messages of another run. Treats an unreadable
 * folder as empty, because the nodes could not read it either.
 */
function readNames(folder: string): Promise<readonly string[]> {
  return readdir(folder).catch(() => []);
}

async function listChildren(folder: string): Promise<readonly string[]> {
  return (await readNames(folder)).map((name) => join(folder, name));
}

async function readCopy(path: string): Promise<PathContents> {
  const entry = ifAccessible(() => readEntry(path));
  if (entry === undefined) return NOTHING;
  if (entry.kind !== "folder") return toLeaf(path, entry);
  const stamp = `folder ${statIfPresent(path)?.mode}`;
  return { entries: [[path, { kind: "folder", stamp }]], children: await listChildren(path) };
}

/** Returns the entries that represent `path` in the copy of `project`. */
export async function readOriginal(path: string, project: string): Promise<PathContents> {
  const entry = path === project ? FOLDER : ifAccessible(() => readEntry(path));
  if (entry === undefined) return NOTHING;
  if (entry.kind !== "folder") return toLeaf(path, adaptForCopy(path, entry, project));
  const names = await readNames(path);
  switch (path === project ? "copy" : chooseTreatment(path, names)) {
    case "copy":
      return { entries: [[path, FOLDER]], children: names.map((name) => join(path, name)) };
    case "link":
      return toLeaf(path, createLink(path));
    case "link packages":
      return linkPackages(path, project, names.includes(CACHE_NAME) ? [join(path, CACHE_NAME)] : []);
    case "skip":
      return NOTHING;
  }
}

function toLeaf(path: string, entry: Entry): PathContents {
  return { entries: [[path, entry]], children: [] };
}

/**
 * Links to the contents of a `node_modules` folder with as few links as possible. A workspace's own packages lead into
 * the copy, and everything else to the original.
 *
 * @param copied - the entries to copy instead
 */
function linkPackages(packages: string, project: string, copied: readonly string[]): PathContents {
  const workspaceLinks = findWorkspaceLinks(packages, project);
  const shims = listWorkspaceShims(packages, project);
  const exceptions = [...copied, ...shims, ...workspaceLinks.keys()];
  const entries: (readonly [string, Entry])[] = [];
  const paths = [packages];
  // The iterator also visits the paths that the loop appends.
  for (const path of paths) {
    if (copied.includes(path)) continue;
    if (exceptions.some((exception) => exception.startsWith(`${path}/`))) {
      entries.push([path, FOLDER]);
      paths.push(...listNames(path).map((name) => join(path, name)));
      continue;
    }
    const shim = shims.includes(path) ? ifAccessible(() => readEntry(path)) : undefined;
    entries.push([path, shim ?? createLink(workspaceLinks.get(path) ?? path)]);
  }
  return { entries, children: copied };
}

function readEntry(path: string): Entry {
  const stats = lstatSync(path);
  if (stats.isDirectory()) return FOLDER;
  if (stats.isSymbolicLink()) return createLink(readlinkSync(path));
  // A socket or a pipe cannot be copied.
  if (!stats.isFile()) return createLink(path);
  const { size, mtimeMs, ctimeMs } = stats;
  return { kind: "file", bytes: size, mtimeMs, stamp: `file ${size} ${mtimeMs} ${ctimeMs}` };
}

function createLink(target: string): Entry {
  return { kind: "link", target, stamp: `link ${target}` };
}

/** Adjusts a symbolic link, so that a write through the copied link does not change the user's files. */
function adaptForCopy(path: string, entry: Entry, folder: string): Entry {
  if (entry.kind !== "link" || entry.target === path) return entry;
  const target = resolve(dirname(path), entry.target);
  if (!isWithin(target, folder)) return ifAccessible(() => readLinkedData(target)) ?? entry;
  // Make an absolute link into the folder relative, because it would otherwise lead out of the copy.
  return isAbsolute(entry.target) ? createLink(relative(dirname(path), target) || ".") : entry;
}

/**
 * Returns a file to copy in place of a link that leads out of the folder, so that a write leaves the original intact.
 * Code stays linked, because runtimes look for its imports beside the original.
 */
function readLinkedData(target: string): Entry | undefined {
  const file = realpathSync(target);
  const isCode = isSource(file) || LIBRARY.test(file) || hasExecuteBit(file);
  const entry = readEntry(file);
  if (isCode || entry.kind !== "file" || PER_PROCESS_PATH.test(target)) return undefined;
  return { ...entry, stamp: `${entry.stamp} ${file}` };
}

/** Lists `folder` and the folders above it, and a link to each of their other entries. */
function listSurroundings(folder: string): FolderContents {
  const listing = new Map<string, Entry>();
  for (const child of listAncestors(folder).slice(0, -1).toReversed()) {
    for (const name of listNames(dirname(child))) {
      const sibling = join(dirname(child), name);
      // Node also searches for packages in the folders above the project.
      const hasPackages = sibling !== child && name === "node_modules" && !existsSync(join(sibling, ".deno"));
      const { entries } = hasPackages
        ? linkPackages(sibling, folder, [])
        : toLeaf(sibling, createLink(sibling));
      for (const [path, entry] of entries) listing.set(path, entry);
    }
    listing.set(child, FOLDER);
  }
  return listing;
}
