/** A data directory that can lose power. The files are real, but a sync only records what would survive. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Journal, Journals } from "../src/journal.ts";
import { DataDirectory } from "../src/stdio/storage/data-directory.ts";
import type { ProgramName } from "../src/stdio/storage/journal-format.ts";

const disks = new Set<VolatileDisk>();

/** Routes every sync to its disk, and returns a function that undoes this. Pass it to `beforeAll`. */
export function interceptSyncs(): () => void {
  const { fsyncSync } = fs;
  fs.fsyncSync = (descriptor) => {
    const stats = fs.fstatSync(descriptor);
    for (const disk of disks) disk.recordSync(stats);
  };
  syncBuiltinESMExports();
  return () => {
    fs.fsyncSync = fsyncSync;
    syncBuiltinESMExports();
  };
}

export class VolatileDisk {
  readonly #root = fs.mkdtempSync(join(tmpdir(), "journal-test-"));
  readonly directory = join(this.#root, "data");
  /** The file of the journal that `openJournal` opens. */
  readonly path = join(this.directory, "log@n0.jsonl");
  /** Makes syncs fail until the next `openJournal`. */
  isFailing = false;
  /** The code of the error with which a sync of the directory fails. */
  directorySyncError: string | undefined;
  syncCount = 0;
  readonly warnings: string[] = [];
  #process: { readonly directory: DataDirectory; readonly journals: Journals } | undefined;
  readonly #syncedBytesByInode = new Map<number, number>();
  #syncedInodesByName = new Map<string, number>();

  constructor() {
    fs.mkdirSync(this.directory);
    disks.add(this);
  }

  /** Ends the previous process, and opens a journal as a new process would. */
  openJournal<T>(program: ProgramName = null): Journal<T> {
    this.endProcess();
    this.isFailing = false;
    const warn = (text: string): void => void this.warnings.push(text);
    const directory = new DataDirectory(this.directory, { program, syncs: true, warn });
    const journals = new Journals(directory);
    this.#process = { directory, journals };
    return journals.open("n0", "log") as Journal<T>;
  }

  endProcess(): void {
    this.#process?.directory.close();
  }

  /** Syncs the journal that was opened last. */
  sync(): void {
    this.#process?.journals.sync();
  }

  /** Ignores the syncs of other disks. */
  recordSync({ ino, size }: fs.Stats): void {
    const inodesByName = this.#listInodes();
    const isDirectory = ino === fs.statSync(this.directory).ino;
    if (!isDirectory && ![...inodesByName.values()].includes(ino)) return;
    this.syncCount += 1;
    if (this.isFailing) throw new Error("EIO");
    if (isDirectory && this.directorySyncError !== undefined) {
      throw Object.assign(new Error(this.directorySyncError), { code: this.directorySyncError });
    }
    if (isDirectory) this.#syncedInodesByName = inodesByName;
    else this.#syncedBytesByInode.set(ino, size);
  }

  /** Undoes unsynced renames, and keeps this share of each file's unsynced bytes, which may tear a line. */
  losePower(keptShare = 0): void {
    for (const name of fs.readdirSync(this.directory))
      fs.rmSync(join(this.directory, name), { recursive: true });
    for (const [name, inode] of this.#syncedInodesByName) {
      const path = join(this.directory, name);
      fs.linkSync(join(this.#root, String(inode)), path);
      const syncedBytes = this.#syncedBytesByInode.get(inode) ?? 0;
      fs.truncateSync(path, syncedBytes + Math.floor((fs.statSync(path).size - syncedBytes) * keptShare));
    }
  }

  remove(): void {
    this.endProcess();
    disks.delete(this);
    fs.rmSync(this.#root, { recursive: true });
  }

  /** Keeps a hard link to each file, so that `losePower` can restore a file that has been replaced. */
  #listInodes(): Map<string, number> {
    const inodesByName = new Map<string, number>();
    for (const entry of fs.readdirSync(this.directory, { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue;
      const path = join(entry.parentPath, entry.name);
      const { ino, nlink } = fs.statSync(path);
      if (nlink === 1) fs.linkSync(path, join(this.#root, String(ino)));
      inodesByName.set(entry.name, ino);
    }
    return inodesByName;
  }
}
