/**
 * Converts between the user's paths and those in the copy of the user's folder. A server with real modules loads
 * and runs in such a copy, so that it cannot change the user's files.
 *
 * The main thread enters the copy (`scratch-directory.ts`), and names it in each request to a worker.
 */
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";

/** Empty while no copy is in use. */
let root = "";

/** Returns the prefix that turns one of the user's absolute paths into the path of its copy. */
export function getCopyRoot(): string {
  return root;
}

export function setCopyRoot(path: string): void {
  root = path;
}

/** Returns the path of a file in the copy, or the given path if the copy lacks that file. */
export function findInCopy(file: string): string {
  return existsSync(root + file) ? root + file : file;
}

/** Turns the paths of copied files in a text back into the user's paths. */
export function restorePaths(text: string): string {
  return root === "" ? text : text.replaceAll(`${root}/`, "/");
}

/** Turns the URL of one of the user's files into the URL of its copy. */
export function toCopyUrl(url: string): string {
  return url.replace(/^file:\/\/\//, getRootUrl);
}

/** The inverse of `toCopyUrl`. */
export function restoreUrl(url: string): string {
  return url.replace(getRootUrl(), "file:///");
}

function getRootUrl(): string {
  return pathToFileURL(`${root}/`).href;
}
