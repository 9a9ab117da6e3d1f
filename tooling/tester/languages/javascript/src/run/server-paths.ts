/**
 * Decides which of an isolated server's file accesses count towards the run's `IoReach`. A real process starts
 * in a copy of the project, so a relative path cannot harm the user's files. An absolute path can.
 */
import { posix } from "node:path";
import { isInPackages } from "@gossip-glomers/host/simulation/io-reach";
import { DATA_DIRECTORY } from "@gossip-glomers/host/simulation/memory-disk";
import type { ProcessFiles } from "@gossip-glomers/host/simulation/process-files";
import { type JavaScriptProgram, MACHINE_ROOT } from "./program.ts";

export class ServerPaths {
  readonly #files: ProcessFiles;
  readonly #packageFolders: readonly string[];
  readonly #project: string;

  /** @param directory - the command's working directory, in which the process starts */
  constructor(files: ProcessFiles, packageFolders: JavaScriptProgram["packageFolders"], directory: string) {
    this.#files = files;
    this.#packageFolders = [...packageFolders.keys()];
    this.#project = isWithin(directory, DATA_DIRECTORY) ? MACHINE_ROOT + directory : directory;
    files.enter(this.#project);
  }

  /** Runs `action`, which accesses `paths`. If all of them are harmless, the access does not count. */
  access<T>(paths: readonly string[], isRead: boolean, action: () => T): T {
    const isHarmless = paths.length > 0 && paths.every((path) => this.#isHarmless(path, isRead));
    return isHarmless ? this.#files.readOnly(action) : action();
  }

  #isHarmless(path: string, isRead: boolean): boolean {
    const absolutePath = this.#files.resolve(path);
    // The copy links to the real `node_modules`, so a write there would reach the user's files.
    const isInCopy = !posix.isAbsolute(path) && isWithin(absolutePath, this.#project);
    if (isInCopy && (isRead || !isInPackages(absolutePath))) return true;
    // Outside the copy, only reading one of the program's packages is harmless.
    return isRead && this.#packageFolders.some((folder) => isWithin(absolutePath, folder));
  }
}

function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}
