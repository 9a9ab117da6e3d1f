/**
 * A node's disk in virtual time: a tree of directories and files in memory, with POSIX's errors.
 *
 * The disk outlives the node's process, as a real one does, and a write is durable as soon as it returns.
 * Each start of the node opens the disk through a new `ProcessFiles`. Timestamps come from the run's clock,
 * so that a seed repeats them; the in-memory file systems on npm read the real one.
 */
import type { SavedFile } from "@gossip-glomers/history";

/** The directory that GLOMERS_DATA_DIR names. It is also the working directory. */
export const DATA_DIRECTORY = "/data";

const DEFAULT_CAPACITY_BYTES = 256 * 2 ** 20;

/** Each file and directory counts this much towards the capacity, so that empty ones are limited too. */
const INODE_BYTES = 1_024;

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
} as const;

export class DiskError extends Error {
  readonly code: keyof typeof ERROR_TEXTS;

  constructor(code: keyof typeof ERROR_TEXTS, path?: string) {
    super(`${code}: ${ERROR_TEXTS[code]}${path === undefined ? "" : `, '${path}'`}`);
    this.code = code;
  }
}

export interface FileInode {
  readonly kind: "file";
  readonly id: number;
  modifiedAtMs: number;
  /** The content is the first `size` bytes. The rest is zero, and lets appends run in amortized O(1). */
  buffer: Uint8Array;
  size: number;
  /** Directory entries plus open descriptors. The file's space is freed when none is left. */
  references: number;
}

export interface DirectoryInode {
  readonly kind: "directory";
  readonly id: number;
  modifiedAtMs: number;
  readonly entries: Map<string, Inode>;
}

export type Inode = FileInode | DirectoryInode;

/** The inodes and the space that they use. `ProcessFiles` has the system calls. */
export class MemoryDisk {
  readonly root: DirectoryInode;
  readonly #readClockMs: () => number;
  readonly #capacityBytes: number;
  #usedBytes = 0;
  #nextInodeId = 1;

  /** @param readClockMs - returns the run's wall time, in milliseconds since the Unix epoch */
  constructor(readClockMs: () => number, capacityBytes: number = DEFAULT_CAPACITY_BYTES) {
    this.#readClockMs = readClockMs;
    this.#capacityBytes = capacityBytes;
    this.root = this.#allocateDirectory();
    this.createDirectory(this.root, DATA_DIRECTORY.slice(1));
    this.createDirectory(this.root, "tmp");
  }

  createDirectory(parent: DirectoryInode, name: string): void {
    this.link(parent, name, this.#allocateDirectory());
  }

  createFile(parent: DirectoryInode, name: string): FileInode {
    this.#reserve(INODE_BYTES);
    const file: FileInode = {
      kind: "file",
      id: this.#nextInodeId++,
      modifiedAtMs: this.#readClockMs(),
      buffer: new Uint8Array(0),
      size: 0,
      references: 1,
    };
    this.link(parent, name, file);
    return file;
  }

  /** Adds a directory entry. The caller passes on the reference that it holds. */
  link(parent: DirectoryInode, name: string, inode: Inode): void {
    parent.entries.set(name, inode);
    parent.modifiedAtMs = this.#readClockMs();
  }

  /** Removes a directory entry. The caller must link or release its inode. */
  unlink(parent: DirectoryInode, name: string): void {
    parent.entries.delete(name);
    parent.modifiedAtMs = this.#readClockMs();
  }

  /** Drops a reference to a file, or the only one to an empty directory. */
  release(inode: Inode): void {
    if (inode.kind === "file") {
      inode.references -= 1;
      if (inode.references > 0) return;
      this.#usedBytes -= inode.size;
    }
    this.#usedBytes -= INODE_BYTES;
  }

  write(file: FileInode, bytes: Uint8Array, position: number): void {
    if (bytes.length === 0) return;
    this.resize(file, Math.max(file.size, position + bytes.length));
    file.buffer.set(bytes, position);
  }

  resize(file: FileInode, size: number): void {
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

  #allocateDirectory(): DirectoryInode {
    this.#reserve(INODE_BYTES);
    const id = this.#nextInodeId++;
    return { kind: "directory", id, modifiedAtMs: this.#readClockMs(), entries: new Map() };
  }

  #reserve(bytes: number): void {
    if (this.#usedBytes + bytes > this.#capacityBytes) throw new DiskError("ENOSPC");
    this.#usedBytes += bytes;
  }
}

function copyFiles(directory: DirectoryInode, prefix: string): SavedFile[] {
  return [...directory.entries].flatMap(([name, inode]) => {
    if (inode.kind === "directory") return copyFiles(inode, `${prefix}${name}/`);
    return [{ path: `${prefix}${name}`, content: inode.buffer.slice(0, inode.size) }];
  });
}
