/**
 * Completes a clone of a project from `glomers new --library`. The project commits our packages in `vendor`, and Git
 * ignores their copies in `node_modules`, where Node.js, editors and our own loaders look for them.
 */
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { listAncestors } from "../files.ts";
import { LIBRARY_PACKAGES } from "../new/project.ts";

const SCOPE = "@gossip-glomers";

/**
 * Makes the copies that `npm install` would make of the packages that are missing. It never replaces a package, and
 * never hides one that a parent folder has installed.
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
      // The folder may be read-only, or another command was faster. An import that fails will name the package.
    }
  }
}

function isVendored(project: string, name: string): boolean {
  if (!existsSync(join(project, "vendor", name))) return false;
  const { dependencies } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  return dependencies?.[`${SCOPE}/${name}`] === `file:vendor/${name}`;
}

function isInstalled(project: string, name: string): boolean {
  return listAncestors(project).some((folder) => existsSync(join(folder, "node_modules", SCOPE, name)));
}

function copyPackage(project: string, name: string): void {
  const scope = join(project, "node_modules", SCOPE);
  // A link leads to the packages of some other project.
  if (isLink(scope) || isLink(dirname(scope))) return;
  mkdirSync(scope, { recursive: true });
  // The package appears whole or not at all, even if this command is interrupted.
  const staging = mkdtempSync(join(scope, ".copy-"));
  try {
    cpSync(join(project, "vendor", name), join(staging, name), { recursive: true });
    renameSync(join(staging, name), join(scope, name));
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
}
