/** Lists what a copy of the user's folder must contain, and what an existing copy does contain. */
import { lstatSync, readlinkSync, realpathSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { OptionError } from "@gossip-glomers/engine";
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

const MAX_ENTRIES = 20_000;
const MAX_MEGABYTES = 500;

/** By convention, programs keep their own files in this subfolder of `node_modules`. */
const CACHE_NAME = ".cache";

const LIBRARY = /\.(jar|node|dylib|so[.\d]*)$/;

/** A path such as `/dev/stderr` leads to another file in each process. */
const PER_PROCESS_PATH = /^\/(dev|proc)\//;

/** Two entries at one path have the same `stamp` only if the entry has not changed in between. */
export type Entry = { readonly stamp: string } & (
  | { readonly kind: "folder" }
  | { readonly kind: "link"; readonly target: string }
  | { readonly kind: "file"; readonly bytes: number; readonly mtimeMs: number }
);

/** Keyed by absolute path. A folder precedes its entries. */
export type Listing = ReadonlyMap<string, Entry>;

/** A copy ignores a folder's permissions, so an update never replaces a folder whose entries it keeps. */
const FOLDER: Entry = { kind: "folder", stamp: "folder" };

export class FolderTooLarge extends OptionError {}

/**
 * Lists the entries of a copy of `folder` by their original paths, including the links around it.
 *
 * @throws {FolderTooLarge} as soon as the folder exceeds a limit
 */
export async function listOriginals(folder: string): Promise<Listing> {
  const contents = new Map<string, Entry>();
  let bytes = 0;
  for await (const [path, original] of walk(folder, chooseTreatment)) {
    const entry = adaptForCopy(path, original, folder);
    contents.set(path, entry);
    bytes += countBytes(entry);
    if (bytes > MAX_MEGABYTES * 2 ** 20)
      refuse(`${MAX_MEGABYTES} MB`, findLargest(folder, contents, countBytes));
    if (contents.size > MAX_ENTRIES)
      refuse(
        `${MAX_ENTRIES.toLocaleString("en-US")} files`,
        findLargest(folder, contents, () => 1),
      );
  }
  return new Map([...listSurroundings(folder), ...contents]);
}

/** Lists everything below `root`, without following links. */
export async function listAll(root: string): Promise<Listing> {
  return new Map(await Array.fromAsync(walk(root, () => "copy")));
}

/** Whether the copy of `folder` has its own version of a file, rather than a link that leads to the original. */
export function isCopied(file: string, folder: string): boolean {
  if (!isWithin(file, folder)) return false;
  const parents = listAncestors(dirname(file)).filter((parent) => !isWithin(folder, parent));
  return parents.every((parent) => chooseTreatment(parent, listNames(parent)) === "copy");
}

/** `link packages` creates the folder, copies its cache, and links to each of its other entries. */
type Treatment = "copy" | "link" | "link packages" | "skip";

type ChooseTreatment = (folder: string, names: readonly string[]) => Treatment;

/** Folders that Git ignores are copied too, because a node's `data` folder is usually one of them. */
const chooseTreatment: ChooseTreatment = (folder, names) => {
  const name = basename(folder);
  if (RUN_FOLDER.test(name) || name.startsWith(RunFolders.PREFIX)) return "skip";
  if (name === "node_modules") return choosePackagesTreatment(names);
  const isGenerated = names.some((each) => GENERATED_FOLDER_MARKS.has(each));
  return isGenerated || name === ".git" ? "link" : "copy";
};

/** Deno cannot load packages through separate links in a `node_modules` that it manages, so we link all of that. */
function choosePackagesTreatment(names: readonly string[]): Treatment {
  return names.includes(CACHE_NAME) && !names.includes(".deno") ? "link packages" : "link";
}

/** Reads folders asynchronously, because this thread may be delivering the messages of another run. */
async function* walk(top: string, choose: ChooseTreatment): AsyncIterable<readonly [string, Entry]> {
  const folders = [top];
  // The iterator also visits the folders that the loop appends.
  for (const folder of folders) {
    // Treat an unreadable folder as empty, because the nodes could not read it either.
    const names = await readdir(folder).catch(() => []);
    const treatment = folder === top ? "copy" : choose(folder, names);
    if (treatment === "link") yield [folder, createLink(folder)];
    if (treatment === "link" || treatment === "skip") continue;
    if (folder !== top) yield [folder, { kind: "folder", stamp: `folder ${statIfPresent(folder)?.mode}` }];
    for (const name of names) {
      const path = join(folder, name);
      const isPackage = treatment === "link packages" && name !== CACHE_NAME;
      const entry = isPackage ? createLink(path) : ifAccessible(() => readEntry(path));
      if (entry?.kind === "folder") folders.push(path);
      else if (entry !== undefined) yield [path, entry];
    }
  }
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

function adaptForCopy(path: string, entry: Entry, folder: string): Entry {
  if (entry.kind === "folder") return FOLDER;
  if (entry.kind === "file" || entry.target === path) return entry;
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
function listSurroundings(folder: string): Listing {
  const listing = new Map<string, Entry>();
  for (const child of listAncestors(folder).slice(0, -1).toReversed()) {
    for (const name of listNames(dirname(child))) {
      const sibling = join(dirname(child), name);
      listing.set(sibling, createLink(sibling));
    }
    listing.set(child, FOLDER);
  }
  return listing;
}

function countBytes(entry: Entry): number {
  return entry.kind === "file" ? entry.bytes : 0;
}

/** Returns the entry of `folder`, or the `node_modules/.cache` in it, that accounts for the most of `contents`. */
function findLargest(folder: string, contents: Listing, measure: (entry: Entry) => number): string {
  const sizes = new Map<string, number>();
  for (const [path, entry] of contents) {
    const names = relative(folder, path).split(sep);
    const packagesIndex = names.indexOf("node_modules");
    const isInCache = packagesIndex >= 0 && names[packagesIndex + 1] === CACHE_NAME;
    const name = join(...names.slice(0, isInCache ? packagesIndex + 2 : 1));
    sizes.set(name, (sizes.get(name) ?? 0) + measure(entry));
  }
  const [name] = sizes.entries().reduce((largest, each) => (each[1] > largest[1] ? each : largest));
  return name;
}

function refuse(limit: string, largest: string): never {
  throw new FolderTooLarge(
    `Nodes run in a copy of your current folder, but it contains more than ${limit}. ` +
      `The largest entry found is ${JSON.stringify(largest)}. Move that out, or run from a smaller folder. ` +
      "If the nodes need a subfolder that you move, leave a symbolic link to it.",
  );
}
