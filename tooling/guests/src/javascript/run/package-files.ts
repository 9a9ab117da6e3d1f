/**
 * Shows a process the files of its own packages, such as a dependency's `.wasm`.
 *
 * A file is copied to the node's disk when the program first names it. So every function of `fs` works on it,
 * and a write changes only that node's copy.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import type { ProcessFiles } from "../../host/process-files.ts";
import type { JavaScriptProgram } from "./program.ts";
import type { SyncFileSystem } from "./sync-file-system.ts";

export class PackageFiles {
  readonly #folders: JavaScriptProgram["packageFolders"];
  readonly #files: ProcessFiles;
  readonly #disk: SyncFileSystem;
  /** A file that the program has deleted must not come back. */
  readonly #visitedPaths = new Set<string>();

  constructor(folders: JavaScriptProgram["packageFolders"], files: ProcessFiles, disk: SyncFileSystem) {
    this.#folders = folders;
    this.#files = files;
    this.#disk = disk;
  }

  /** Copies the file or the empty folder at `path`, if a package has one, after the folders that lead to it. */
  copy(path: string): void {
    // In `__dirname + "/../x"`, the folder that `..` leaves must exist too.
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
    // A real package is on the disk before the node starts, so a power loss cannot take it away.
    this.#files.install(() => this.#copyEntry(realPath, absolutePath));
  }

  #copyEntry(realPath: string, absolutePath: string): void {
    const stats = statSync(realPath, { throwIfNoEntry: false });
    if (stats?.isDirectory()) this.#disk.mkdir(absolutePath, { recursive: true });
    if (stats?.isFile() !== true) return;
    // A crash must not leave half a file, which the node's next start would take for its package's.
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
   * Runs `action`, which only reads `path`. A package's files are the same for a real process. Other files are not, so a
   * process may go on to change one that it finds.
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
