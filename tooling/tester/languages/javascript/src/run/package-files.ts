/**
 * Gives a process access to the files in its packages, such as a dependency's `.wasm`.
 *
 * A file is copied to the node's disk on first access. So all `fs` functions work on it, and writes affect
 * only that node's copy.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import type { ProcessFiles } from "@gossip-glomers/host/simulation/process-files";
import type { JavaScriptProgram } from "./program.ts";
import type { SyncFileSystem } from "./sync-file-system.ts";

export class PackageFiles {
  readonly #folders: JavaScriptProgram["packageFolders"];
  readonly #files: ProcessFiles;
  readonly #disk: SyncFileSystem;
  /** Each path is copied only once, so that a deleted file does not reappear. */
  readonly #visitedPaths = new Set<string>();

  constructor(folders: JavaScriptProgram["packageFolders"], files: ProcessFiles, disk: SyncFileSystem) {
    this.#folders = folders;
    this.#files = files;
    this.#disk = disk;
  }

  /**
   * If `path` is in a package, copies it and its parent folders. Folders are copied without their contents.
   */
  copy(path: string): void {
    if (this.#folders.size === 0) return;
    // Also copy the folder before each `..`. For example, `__dirname + "/../x"` resolves only if `__dirname`
    // exists.
    for (const { index } of path.matchAll(/(?<=.)\/\.\.(?=\/|$)/g)) {
      this.#copyResolved(this.#files.resolve(path.slice(0, index)));
    }
    this.#copyResolved(this.#files.resolve(path));
  }

  #copyResolved(absolutePath: string): void {
    const realPath = this.#findRealPath(absolutePath);
    if (realPath === null || this.#visitedPaths.has(absolutePath)) return;
    this.#visitedPaths.add(absolutePath);
    this.#copyResolved(posix.dirname(absolutePath));
    if (this.#disk.exists(absolutePath)) return;
    // Make the copy durable, because a real package is installed before the node starts and survives a power
    // loss.
    this.#files.install(() => this.#copyEntry(realPath, absolutePath));
  }

  #copyEntry(realPath: string, absolutePath: string): void {
    const stats = statSync(realPath, { throwIfNoEntry: false });
    if (stats?.isDirectory()) this.#disk.mkdir(absolutePath, { recursive: true });
    if (stats?.isFile() !== true) return;
    // Copy atomically, or a restart after a crash could mistake a partial file for the original.
    const partialPath = `${absolutePath}.partial`;
    this.#disk.writeFile(partialPath, readFileSync(realPath), { flush: true });
    this.#disk.rename(partialPath, absolutePath);
  }

  /** Copies what the folder at `path` contains, so that it can be listed. */
  copyEntries(path: string): void {
    const realPath = this.#findRealPath(this.#files.resolve(path));
    if (realPath === null || !statSync(realPath, { throwIfNoEntry: false })?.isDirectory()) return;
    for (const name of readdirSync(realPath).sort()) this.copy(posix.join(path, name));
  }

  /**
   * Runs `action`, which must only read `path`. Reading a package file does not count towards the run's
   * `IoReach`, because a real process sees the same file. Reading any other path counts, because a real
   * process might find a file there and then modify it.
   */
  read<T>(path: string, action: () => T): T {
    const isInPackage = this.#findRealPath(this.#files.resolve(path)) !== null;
    return isInPackage ? this.#files.readOnly(action) : action();
  }

  #findRealPath(path: string): string | null {
    for (const [folder, realFolder] of this.#folders) {
      if (path === folder || path.startsWith(`${folder}/`))
        return join(realFolder, path.slice(folder.length));
    }
    return null;
  }
}
