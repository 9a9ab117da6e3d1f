/**
 * A node's disk in virtual time: an in-memory file system that reports POSIX errors.
 *
 * The disk outlives the node's process. Every completed write survives a kill, but only synced writes are
 * sure to survive a power loss (power-loss.ts). Each time the node starts, it opens the disk through a new
 * `ProcessFiles`. Timestamps come from the run's clock, so they are reproducible from the seed. The in-memory
 * file systems on npm use the real clock instead.
 *
 * The disk is an overlay on a `MachineView`. A real file or folder appears when the node first looks it up, and
 * changes go to a copy in memory. A program can therefore log to /var/tmp without touching the real disk.
 */

import type { Random } from "@gossip-glomers/simulator/host";
import type { LostWrite, SavedFile } from "@gossip-glomers/trace";
import type { DirectoryInode, FileInode, Inode } from "./inodes.ts";
import { type IoReach, isInPackages } from "./io-reach.ts";
import { type MachineView, NO_MACHINE } from "./machine-view.ts";
import { type DirectoryChange, listInodes, loseUnsynced } from "./power-loss.ts";

/** The directory that GLOMERS_DATA_DIR names. It is also the working directory. */
export const DATA_DIRECTORY = "/data";

const DEFAULT_CAPACITY_BYTES = 256 * 2 ** 20;

/** Each file and directory counts this much towards the capacity, so that empty ones are limited too. */
const INODE_BYTES = 1_024;

/**
 * Like a kernel, the disk writes changes back by itself when there are many. Otherwise a node that never syncs
 * would keep every version of its files in memory.
 */
const MAX_UNSYNCED_BYTES = 16 * 2 ** 20;

const ERROR_TEXTS = {
  EBADF: "bad file descriptor",
  EEXIST: "file already exists",
  EINVAL: "invalid argument",
  EISDIR: "illegal operation on a directory",
  EMFILE: "too many open files",
  ENAMETOOLONG: "name too long",
  ENOENT: "no such file or directory",
  ENOSPC: "no space left on device",
  ENOTDIR: "not a directory",
  ENOTEMPTY: "directory not empty",
  EPERM: "operation not permitted",
} as const;

export class DiskError extends Error {
  readonly code: keyof typeof ERROR_TEXTS;

  constructor(code: keyof typeof ERROR_TEXTS, path?: string) {
    super(`${code}: ${ERROR_TEXTS[code]}${path === undefined ? "" : `, '${path}'`}`);
    this.code = code;
  }
}

/** A name in a directory. */
export interface Place {
  readonly parent: DirectoryInode;
  readonly name: string;
  /** The absolute path, for the report of a power loss. */
  readonly path: string;
}

/**
 * Stores the inodes and tracks disk usage. `ProcessFiles` implements the system calls on top of this class.
 */
export class MemoryDisk {
  #root: DirectoryInode;
  /** Unsynced directory changes, oldest first. */
  #unsyncedEntries: DirectoryChange[] = [];
  /** Memory used by the change logs since the last full write-back. */
  #unsyncedBytes = 0;
  readonly #readClockMs: () => number;
  readonly #capacityBytes: number;
  readonly #machine: MachineView;
  #usedBytes = 0;
  #reach: IoReach = "none";
  #nextInodeId = 1;

  /** @param readClockMs - returns the run's wall time, in milliseconds since the Unix epoch */
  constructor(
    readClockMs: () => number,
    capacityBytes: number = DEFAULT_CAPACITY_BYTES,
    machine: MachineView = NO_MACHINE,
  ) {
    this.#readClockMs = readClockMs;
    this.#capacityBytes = capacityBytes;
    this.#machine = machine;
    this.#root = this.#allocateMachineFolder("");
    this.#root.entries.set(DATA_DIRECTORY.slice(1), this.#allocateDirectory());
    this.#root.entries.set("tmp", this.#allocateMachineFolder("/tmp"));
  }

  get root(): DirectoryInode {
    return this.#root;
  }

  /** The widest `IoReach` of any path looked up so far. Lookups inside `readOnly` do not count. */
  get reach(): IoReach {
    return this.#reach;
  }

  /** See `MachineView.canonicalize`. */
  canonicalize(names: readonly string[]): readonly string[] {
    return this.#machine.canonicalize(names);
  }

  /**
   * Runs `action` without updating `reach`. Use it for operations that would not modify files on a real disk.
   */
  readOnly<T>(action: () => T): T {
    const reach = this.#reach;
    try {
      return action();
    } finally {
      this.#reach = reach;
    }
  }

  lookUp({ parent, name, path }: Place): Inode | undefined {
    if (!`${path}/`.startsWith(`${DATA_DIRECTORY}/`) || isInPackages(path)) this.#reach = "machine";
    else if (this.#reach === "none") this.#reach = "own";
    this.#revealEntry(parent, name);
    return parent.entries.get(name);
  }

  list(directory: DirectoryInode): string[] {
    const { original } = directory;
    const realNames = original === undefined ? [] : this.#machine.list(`${original.path}/`);
    for (const name of realNames) this.#revealEntry(directory, name);
    return [...directory.entries.keys()];
  }

  /** Adds a real entry on its first lookup. It bypasses the change log, so it survives a power loss. */
  #revealEntry({ original, entries }: DirectoryInode, name: string): void {
    if (original === undefined || original.namesLookedUp.has(name)) return;
    original.namesLookedUp.add(name);
    const path = `${original.path}/${name}`;
    const real = entries.has(name) ? undefined : this.#machine.stat(path);
    if (real?.kind === "directory") entries.set(name, this.#allocateMachineFolder(path));
    if (real?.kind === "file")
      entries.set(name, { ...this.#allocateFile(), size: real.size, original: path });
  }

  createDirectory(place: Place): void {
    this.#setEntries(place.path, [[place, this.#allocateDirectory()]]);
  }

  createFile(place: Place): FileInode {
    const file = this.#allocateFile();
    this.#setEntries(place.path, [[place, file]]);
    return file;
  }

  link(place: Place, file: FileInode): void {
    file.linkCount += 1;
    this.#setEntries(place.path, [[place, file]]);
  }

  /** Removes a directory entry, and releases its inode. */
  remove(place: Place, inode: Inode): void {
    this.#setEntries(place.path, [[place, undefined]]);
    this.#dropName(inode);
  }

  /** Moves an inode atomically. If the destination already exists, releases its old inode. */
  rename(from: Place, to: Place, inode: Inode): void {
    const replaced = to.parent.entries.get(to.name);
    this.#setEntries(to.path, [
      [from, undefined],
      [to, inode],
    ]);
    if (replaced !== undefined) this.#dropName(replaced);
  }

  close(file: FileInode): void {
    file.openCount -= 1;
    this.#freeIfUnused(file);
  }

  /** Reads until `target` is full or the file ends. Returns the number of bytes read. */
  read(file: FileInode, target: Uint8Array, position: number): number {
    // A device or a file in /proc has the size 0, whatever it contains.
    const isAtEnd = file.size > 0 && position >= file.size;
    if (isAtEnd) return 0;
    if (file.original !== undefined) return this.#machine.read(file.original, target, position);
    const bytes = file.buffer.subarray(position, Math.min(file.size, position + target.length));
    target.set(bytes);
    return bytes.length;
  }

  write(file: FileInode, bytes: Uint8Array, position: number): void {
    if (bytes.length === 0) return;
    this.#copyOriginal(file, file.size);
    const end = position + bytes.length;
    const oldSize = file.size;
    const oldBytes = file.buffer.slice(position, Math.min(end, oldSize));
    this.#resize(file, Math.max(oldSize, end));
    file.buffer.set(bytes, position);
    file.unsynced.push({ position, length: bytes.length, oldSize, oldBytes });
    this.#countUnsynced(oldBytes.length);
  }

  truncate(file: FileInode, size: number): void {
    // A very large truncation is synced at once, so we need not copy the removed bytes for an undo.
    this.#copyOriginal(file, file.size - size > MAX_UNSYNCED_BYTES ? size : file.size);
    const oldSize = file.size;
    const oldBytes = file.buffer.slice(size, oldSize);
    this.#resize(file, size);
    if (size === oldSize) return;
    file.unsynced.push({ position: size, length: 0, oldSize, oldBytes });
    this.#countUnsynced(oldBytes.length);
  }

  /** Replaces the reference to a real file with a copy of its first `size` bytes. */
  #copyOriginal(file: FileInode, size: number): void {
    if (file.original === undefined) return;
    this.#reserve(size);
    file.buffer = new Uint8Array(size);
    this.read(file, file.buffer, 0);
    file.size = size;
    file.original = undefined;
  }

  /**
   * Makes an inode's changes durable. Syncing a directory also commits all earlier changes to other
   * directories. Journaling file systems do the same.
   */
  sync(inode: Inode): void {
    if (inode.kind === "file") {
      inode.unsynced.length = 0;
      return;
    }
    const last = this.#unsyncedEntries.findLastIndex(({ edits }) =>
      edits.some(({ parent }) => parent === inode),
    );
    this.#unsyncedEntries.splice(0, last + 1);
  }

  /** Runs `action`, and makes its new directory entries durable. Earlier changes stay unsynced. */
  install(action: () => void): void {
    const earlierCount = this.#unsyncedEntries.length;
    try {
      action();
    } finally {
      this.#unsyncedEntries.splice(earlierCount);
    }
  }

  /** Call this while no file is open. */
  losePower(random: Random): LostWrite[] {
    const lost = loseUnsynced(this.#root, this.#unsyncedEntries, random);
    this.#recountUsage();
    return lost;
  }

  /** Returns a deep copy of the disk, including unsynced changes. The copy has no open files. */
  clone(): MemoryDisk {
    const copy = new MemoryDisk(this.#readClockMs, this.#capacityBytes, this.#machine);
    // Clone both together, so that the log refers to the copied inodes.
    const { root, entries } = structuredClone({ root: this.#root, entries: this.#unsyncedEntries });
    copy.#root = root;
    copy.#unsyncedEntries = entries;
    copy.#unsyncedBytes = this.#unsyncedBytes;
    copy.#nextInodeId = this.#nextInodeId;
    copy.#reach = this.#reach;
    copy.#recountUsage();
    return copy;
  }

  #setEntries(path: string, entries: readonly (readonly [Place, Inode | undefined])[]): void {
    const edits = entries.map(([{ parent, name }]) => ({ parent, name, oldInode: parent.entries.get(name) }));
    for (const [{ parent, name }, inode] of entries) {
      parent.entries.delete(name);
      if (inode !== undefined) parent.entries.set(name, inode);
      parent.modifiedAtMs = this.#readClockMs();
    }
    this.#unsyncedEntries.push({ path, edits });
    const replaced = edits.at(-1)?.oldInode;
    this.#countUnsynced(replaced?.kind === "file" ? replaced.size : 0);
  }

  /** Updates link counts and disk usage after a file or an empty directory is unlinked. */
  #dropName(inode: Inode): void {
    if (inode.kind === "directory") {
      this.#usedBytes -= INODE_BYTES;
      return;
    }
    inode.linkCount -= 1;
    this.#freeIfUnused(inode);
  }

  #freeIfUnused(file: FileInode): void {
    if (file.linkCount === 0 && file.openCount === 0) this.#usedBytes -= INODE_BYTES + countStoredBytes(file);
  }

  #countUnsynced(retainedBytes: number): void {
    this.#unsyncedBytes += INODE_BYTES + retainedBytes;
    if (this.#unsyncedBytes <= MAX_UNSYNCED_BYTES) return;
    this.#unsyncedBytes = 0;
    this.#unsyncedEntries = [];
    for (const [, inode] of listInodes(this.#root)) this.sync(inode);
  }

  #recountUsage(): void {
    this.#usedBytes = INODE_BYTES;
    const counted = new Set<FileInode>();
    for (const [, inode] of listInodes(this.#root)) {
      if (inode.kind === "file" && counted.has(inode)) {
        inode.linkCount += 1;
        continue;
      }
      this.#usedBytes += INODE_BYTES;
      if (inode.kind === "directory") continue;
      counted.add(inode);
      inode.linkCount = 1;
      inode.openCount = 0;
      this.#usedBytes += countStoredBytes(inode);
    }
  }

  #resize(file: FileInode, size: number): void {
    this.#reserve(size - file.size);
    const needsOtherBuffer = size > file.buffer.length || size < file.buffer.length / 4;
    if (needsOtherBuffer) {
      const buffer = new Uint8Array(Math.min(2 * size, this.#capacityBytes));
      buffer.set(file.buffer.subarray(0, Math.min(size, file.size)));
      file.buffer = buffer;
    } else if (size < file.size) {
      file.buffer.fill(0, size, file.size);
    }
    file.size = size;
    file.modifiedAtMs = this.#readClockMs();
  }

  /** Copies the files in the data directory. */
  listDataFiles(): SavedFile[] {
    const directory = this.root.entries.get(DATA_DIRECTORY.slice(1));
    return directory?.kind === "directory" ? copyFiles(directory, "") : [];
  }

  #allocateFile(): FileInode {
    this.#reserve(INODE_BYTES);
    return {
      kind: "file",
      id: this.#nextInodeId++,
      modifiedAtMs: this.#readClockMs(),
      buffer: new Uint8Array(0),
      size: 0,
      linkCount: 1,
      openCount: 0,
      unsynced: [],
    };
  }

  #allocateDirectory(): DirectoryInode {
    this.#reserve(INODE_BYTES);
    const id = this.#nextInodeId++;
    return { kind: "directory", id, modifiedAtMs: this.#readClockMs(), entries: new Map() };
  }

  #allocateMachineFolder(path: string): DirectoryInode {
    return { ...this.#allocateDirectory(), original: { path, namesLookedUp: new Set() } };
  }

  #reserve(bytes: number): void {
    if (this.#usedBytes + bytes > this.#capacityBytes) throw new DiskError("ENOSPC");
    this.#usedBytes += bytes;
  }
}

function countStoredBytes({ original, size }: FileInode): number {
  return original === undefined ? size : 0;
}

/**
 * Skips a real file that the node only moved here. It belongs to the user, and is not a result of the run.
 */
function copyFiles(directory: DirectoryInode, prefix: string): SavedFile[] {
  return [...directory.entries].flatMap(([name, inode]) => {
    if (inode.kind === "directory") return copyFiles(inode, `${prefix}${name}/`);
    if (inode.original !== undefined) return [];
    return [{ path: `${prefix}${name}`, content: inode.buffer.slice(0, inode.size) }];
  });
}
