/**
 * Converts between the user's paths and those in the copy of the user's folder. A server with real modules loads
 * and runs in such a copy, so that it cannot change the user's files.
 *
 * The main thread enters the copy (`scratch-directory.ts`), and sends its root with each request to a worker.
 */
import { realpathSync } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { ifAccessible } from "@gossip-glomers/trace/file-system";

/** Empty while no copy is in use. */
let root = "";

/**
 * Matches the root of any copy, in a path or a URL. Packages keep paths into the copy in which they loaded, but runs
 * use other copies.
 */
let rootPattern: RegExp | null = null;

/** Returns the prefix that turns one of the user's absolute paths into the path of its copy. */
export function getCopyRoot(): string {
  return root;
}

export function setCopyRoot(path: string): void {
  root = path;
  // All copies have the same parent folder. See `copy-roots.ts`.
  const parent = dirname(path);
  const spellings = [parent, pathToFileURL(parent).pathname].map((text) => RegExp.escape(text));
  rootPattern = path === "" ? null : new RegExp(`(?:${spellings.join("|")})/[\\w-]+/`, "g");
}

/** Returns the path of a file's copy. Returns the given path if the copy lacks the file, or only links to it. */
export function findInCopy(file: string): string {
  return ifAccessible(() => realpathSync(root + file)) ?? file;
}

/** Turns the paths and URLs of copied files in a text back into the user's. */
export function restorePaths(text: string): string {
  return rootPattern === null ? text : text.replace(rootPattern, "/");
}
