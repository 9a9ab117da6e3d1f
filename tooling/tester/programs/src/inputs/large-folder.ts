/**
 * Watches a folder that is too large to list again after every save.
 *
 * A program can compute the path of any file, so a large folder is watched as fully as a small one. To keep
 * that cheap, we keep the listing until a folder's entries change, and each poll checks only one batch of it.
 */
import type { Dirent } from "node:fs";
import { join } from "node:path";
import { isWithin, listEntries, listProjectFiles } from "@gossip-glomers/host/files/project-files";
import { isManifest, isSource } from "@gossip-glomers/host/files/source-tree";
import { hashFile, stampFile } from "./disk-cache.ts";
import { BY_PRODUCTS, isIgnoredSource } from "./file-kinds.ts";
import { MAX_DATA_FILES } from "./select-inputs.ts";

const PATHS_PER_POLL = 1_000;

interface Options {
  readonly store: string;
  /** Whether a command may generate files here. If so, data files and Git-ignored sources are not watched. */
  readonly isCommand: boolean;
  /** Whether the caller checks this file on every poll. Counting its edit here would cause a second rerun. */
  readonly isPolled: (file: string) => boolean;
}

export class LargeFolder {
  /** Counts the sources and manifests that have been edited, added or removed. */
  editCount = 0;
  /** The nearest data files. The caller polls them, because it must know whether they changed during a run. */
  dataFiles: readonly string[] = [];
  readonly #root: string;
  readonly #options: Options;
  readonly #listings = new Map<string, { readonly stamp: string; readonly entries: readonly Dirent[] }>();
  readonly #codeStamps = new Map<string, string>();
  /** Only edited files are hashed, to tell whether a build keeps writing the same content. */
  readonly #hashes = new Map<string, string>();
  #folders: readonly string[] = [];
  #ignoreStamp = "";
  /** The paths that the current pass over the folder has yet to check, the nearest first. */
  #pending: string[] = [];

  constructor(root: string, options: Options) {
    this.#root = root;
    this.#options = options;
    for (const file of this.#list()) this.#codeStamps.set(file, stampFile(file));
  }

  checkNextBatch(): void {
    if (this.#pending.length === 0) this.#pending = [...this.#folders, ...this.#codeStamps.keys()];
    const batch = this.#pending.splice(0, PATHS_PER_POLL);
    for (const path of batch) if (this.#codeStamps.has(path)) this.#checkCode(path);
    this.checkFolders(batch.filter((path) => this.#listings.has(path)));
  }

  /** Lists the files again if one was added to these folders or removed from them. */
  checkFolders(folders: readonly string[] = this.#folders): void {
    const hasNewRules = stampFile(join(this.#root, ".gitignore")) !== this.#ignoreStamp;
    if (!hasNewRules && !folders.some((folder) => this.#hasNewEntries(folder))) return;
    const code = new Set(this.#list());
    for (const file of code) if (!this.#codeStamps.has(file)) this.#checkCode(file);
    for (const file of this.#codeStamps.keys()) {
      if (code.has(file)) continue;
      this.#checkCode(file);
      this.#codeStamps.delete(file);
    }
  }

  #checkCode(file: string): void {
    const stamp = stampFile(file);
    if (stamp === this.#codeStamps.get(file)) return;
    this.#codeStamps.set(file, stamp);
    const hash = hashFile(file);
    if (hash !== this.#hashes.get(file) && !this.#options.isPolled(file)) this.editCount++;
    this.#hashes.set(file, hash);
  }

  /** Compares names, because an editor that saves by replacing the file also changes the folder's time. */
  #hasNewEntries(folder: string): boolean {
    const before = this.#listings.get(folder)?.entries ?? [];
    const after = this.#readFolder(folder);
    return before !== after && joinNames(before) !== joinNames(after);
  }

  readonly #readFolder = (folder: string): readonly Dirent[] => {
    const stamp = stampFile(folder);
    const listing = this.#listings.get(folder);
    if (listing?.stamp === stamp) return listing.entries;
    const entries = listEntries(folder);
    this.#listings.set(folder, { stamp, entries });
    return entries;
  };

  /** Updates the folders and the data files, and returns the sources and manifests. */
  #list(): readonly string[] {
    const root = this.#root;
    const readFolder = this.#readFolder;
    const { store, isCommand } = this.#options;
    this.#ignoreStamp = stampFile(join(root, ".gitignore"));
    const folders: string[] = [];
    const onFolder = (path: string) => folders.push(path);
    const names = listProjectFiles(root, { withTracked: true, readFolder, onFolder });
    this.#folders = folders.filter((folder) => !isWithin(folder, store));
    const withIgnored = isCommand ? [] : listProjectFiles(root, { withIgnored: true, readFolder });

    const code: string[] = [];
    const data: string[] = [];
    for (const name of new Set([...names, ...withIgnored.filter(isIgnoredSource)])) {
      const file = `${root}/${name}`;
      if (isSource(name) || isManifest(name)) code.push(file);
      else if (!isCommand && !isWithin(file, store) && !BY_PRODUCTS.test(name)) data.push(file);
    }
    this.dataFiles = data.slice(0, MAX_DATA_FILES);
    return code;
  }
}

function joinNames(entries: readonly Dirent[]): string {
  const names = entries.map(({ name }) => name);
  return names.filter((name) => !name.startsWith(".") && !BY_PRODUCTS.test(name)).join("/");
}
