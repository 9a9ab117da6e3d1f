/**
 * Detects whether nodes need a file that is too large to copy. We replace the file with a *placeholder*: a
 * sparse file of the same size. Directory listings look unchanged. The placeholder's access time tells us
 * whether a node read it.
 */
import { linkSync, readFileSync, statSync, truncateSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { RunFolders } from "@gossip-glomers/simulator/node";
import { readBytes } from "@gossip-glomers/trace/file-system";

/**
 * A placeholder starts with this many bytes of the real file. A file of only zeros has no newline, so a node
 * that reads the first line would load gigabytes.
 */
const HEAD_BYTES = 2 ** 16;

export class Placeholders {
  readonly #folders = new RunFolders();
  readonly #folder = this.#folders.prepareScratchFolder("placeholders");
  readonly #pathsByFile = new Map<string, string>();
  #recordsReads = false;

  /** @param sizesByFile - in bytes, by the paths of the user's files */
  constructor(sizesByFile: ReadonlyMap<string, number>) {
    try {
      const probe = this.#create("probe", Buffer.alloc(1), 1);
      linkSync(probe, `${probe}-link`);
      readFileSync(`${probe}-link`);
      this.#recordsReads = wasRead(probe);
      for (const [file, size] of sizesByFile)
        this.#pathsByFile.set(
          file,
          this.#create(String(this.#pathsByFile.size), readBytes(file, HEAD_BYTES), size),
        );
    } catch {
      // A file is unreadable, or the file system lacks hard links. `findUse` returns "unknown" for the
      // remaining files.
    }
  }

  get pathsByFile(): ReadonlyMap<string, string> {
    return this.#pathsByFile;
  }

  /** Returns "unknown" if the file has no placeholder, or the file system records no access times. */
  findUse(file: string): "read" | "unread" | "unknown" {
    const path = this.#pathsByFile.get(file);
    if (path === undefined || !this.#recordsReads) return "unknown";
    return wasRead(path) ? "read" : "unread";
  }

  remove(): void {
    this.#folders.remove();
  }

  #create(name: string, head: Buffer, size: number): string {
    const path = join(this.#folder, name);
    writeFileSync(path, head);
    truncateSync(path, size);
    // Reset the access time. On a `relatime` mount, a read updates the access time only if that time is older
    // than the last write.
    utimesSync(path, 0, new Date());
    return path;
  }
}

function wasRead(path: string): boolean {
  return statSync(path).atimeMs > 0;
}
