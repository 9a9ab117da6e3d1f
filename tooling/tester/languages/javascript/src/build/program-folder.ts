/** Finds the package that a JavaScript file belongs to. */

import { dirname, join, relative, sep } from "node:path";
import { findFolderWith, readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { isInstalled } from "../compile/file-kinds.ts";

const OUR_PACKAGE_NAME = /^(glomers$|@gossip-glomers\/)/;

/**
 * Returns the base folder for source locations. This is the package root, or the entry file's folder if there
 * is no package.
 */
export function findProgramFolder(entry: string): string {
  return findFolderWith("package.json", entry) ?? dirname(entry);
}

/**
 * Whether a file is the user's code although it lies outside the program's folder, as in a workspace. Our
 * libraries and our launcher do not count, even if a link or a checkout puts them outside `node_modules`.
 */
export function isInSiblingPackage(file: string, programFolder: string): boolean {
  if (!relative(programFolder, file).startsWith(`..${sep}`) || isInstalled(file)) return false;
  return !OUR_PACKAGE_NAME.test(String(readManifest(file).name));
}

/** Whether Node treats the file as an ES module, regardless of its content. */
export function isDeclaredEsModule(path: string): boolean {
  if (/\.[cm][jt]s$/.test(path)) return /\.m[jt]s$/.test(path);
  return readManifest(path).type === "module";
}

/** Reads the nearest `package.json`. A missing or invalid one counts as empty. */
export function readManifest(path: string): { readonly [field: string]: unknown } {
  const folder = findFolderWith("package.json", path);
  if (folder === null) return {};
  try {
    return JSON.parse(readProgramFile(join(folder, "package.json"))) ?? {};
  } catch {
    return {};
  }
}
