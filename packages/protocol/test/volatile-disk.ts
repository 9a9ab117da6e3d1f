/** A data directory that can lose power. The files are real, but a sync only records what would survive. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Journal, Journals } from "../src/journal.ts";
import { DataDirectory } from "../src/stdio/data-directory.ts";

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
  syncCount = 0;
  #journals = new Journals(new DataDirectory(this.directory));
  readonly #syncedBytesByInode = new Map<number, number>();
  #syncedInodesByName = new Map<string, number>();

  constructor() {
    fs.mkdirSync(this.directory);
    disks.add(this);
  }

  /** Opens a journal as a new process would. */
  openJournal<T>(): Journal<T> {
    this.isFailing = false;
    this.#journals = new Journals(new DataDirectory(this.directory));
    return this.#journals.open("n0", "log") as Journal<T>;
  }

  /** Syncs the journal that was opened last. */
  sync(): void {
    this.#journals.sync();
  }

  /** Ignores the syncs of other disks. */
  recordSync({ ino, size }: fs.Stats): void {
    const inodesByName = this.#listInodes();
    const isDirectory = ino === fs.statSync(this.directory).ino;
    if (!isDirectory && ![...inodesByName.values()].includes(ino)) return;
    this.syncCount += 1;
    if (this.isFailing) throw new Error("EIO");
    if (isDirectory) this.#syncedInodesByName = inodesByName;
    else this.#syncedBytesByInode.set(ino, size);
  }

  /** Undoes unsynced renames, and keeps this share of each file's unsynced bytes, which may tear a line. */
  losePower(keptShare = 0): void {
    for (const name of fs.readdirSync(this.directory)) fs.rmSync(join(this.directory, name));
    for (const [name, inode] of this.#syncedInodesByName) {
      const path = join(this.directory, name);
      fs.linkSync(join(this.#root, String(inode)), path);
      const syncedBytes = this.#syncedBytesByInode.get(inode) ?? 0;
      fs.truncateSync(path, syncedBytes + Math.floor((fs.statSync(path).size - syncedBytes) * keptShare));
    }
  }

  remove(): void {
    disks.delete(this);
    fs.rmSync(this.#root, { recursive: true });
  }

  /** Keeps a hard link to each file, so that `losePower` can restore a file that has been replaced. */
  #listInodes(): Map<string, number> {
    const inodesByName = new Map<string, number>();
    for (const name of fs.readdirSync(this.directory)) {
      const { ino, nlink } = fs.statSync(join(this.directory, name));
      if (nlink === 1) fs.linkSync(join(this.directory, name), join(this.#root, String(ino)));
      inodesByName.set(name, ino);
    }
    return inodesByName;
  }
}
