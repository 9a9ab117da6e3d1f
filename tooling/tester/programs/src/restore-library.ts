/**
 * Restores `node_modules` in a fresh clone of a `glomers new --library` project. Git tracks our packages in
 * `vendor`, but Node.js, editors and our loaders look for them in `node_modules`.
 */

import { cpSync, existsSync, lstatSync, mkdirSync, mkdtempDisposableSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { listAncestors } from "@gossip-glomers/trace/file-system";
import { LIBRARY_PACKAGES } from "./templates.ts";

const SCOPE = "@gossip-glomers";

/**
 * Copies missing packages from `vendor`, as `npm install` would. Never replaces a package, or shadows one in
 * a parent folder.
 *
 * @param program - the absolute path of a file or a folder in the project
 */
export function restoreLibrary(program: string): void {
  const project = listAncestors(program).find((folder) => existsSync(join(folder, "package.json")));
  if (project === undefined) return;
  for (const name of LIBRARY_PACKAGES) {
    try {
      if (isVendored(project, name) && !isInstalled(project, name)) copyPackage(project, name);
    } catch {
      // Ignore the error. The folder may be read-only, or another command may have copied the package first.
      // If the package is still missing, importing it will report that.
    }
  }
}

function isVendored(project: string, name: string): boolean {
  if (!existsSync(join(project, "vendor", name))) return false;
  const { dependencies } = JSON.parse(readProgramFile(join(project, "package.json")));
  return dependencies?.[`${SCOPE}/${name}`] === `file:vendor/${name}`;
}

function isInstalled(project: string, name: string): boolean {
  return listAncestors(project).some((folder) => existsSync(join(folder, "node_modules", SCOPE, name)));
}

function copyPackage(project: string, name: string): void {
  const scope = join(project, "node_modules", SCOPE);
  // Do not write through a link into another project's packages.
  if (isLink(scope) || isLink(dirname(scope))) return;
  mkdirSync(scope, { recursive: true });
  // Copy and then rename, so that an interruption cannot leave a partial package.
  using staging = mkdtempDisposableSync(join(scope, ".copy-"));
  cpSync(join(project, "vendor", name), join(staging.path, name), { recursive: true });
  renameSync(join(staging.path, name), join(scope, name));
}

function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
}
