/**
 * Implements one process's file system calls on top of a `MemoryDisk`. Tracks the process's file descriptors
 * and working directory.
 *
 * The methods are named after POSIX's calls, and throw a `DiskError`. There are no symbolic links or
 * permissions.
 */

import type { DiskCall } from "@gossip-glomers/simulator/host";
import type { CrashPoint } from "@gossip-glomers/trace";
import type { DirectoryInode, FileInode, Inode } from "./inodes.ts";
import { DATA_DIRECTORY, DiskError, type MemoryDisk, type Place } from "./memory-disk.ts";

/** 0, 1 and 2 are the standard streams, which each language's `SimulatedProcess` handles. */
const FIRST_DESCRIPTOR = 3;

/**
 * Paths of the standard streams. A regular file at one of these paths would swallow the program's output, so
 * a simulated process must never create such a file.
 */
export const STANDARD_STREAMS: ReadonlyMap<string, number> = new Map([
  ["/dev/stdin", 0],
  ["/dev/stdout", 1],
  ["/dev/stderr", 2],
]);

const MAX_OPEN_FILES = 65_536;
const MAX_NAME_LENGTH = 255;
const MAX_PATH_LENGTH = 4_096;

export interface OpenFlags {
  readonly read?: boolean;
  readonly write?: boolean;
  readonly append?: boolean;
  readonly create?: boolean;
  /** With `create`: fail if the file exists. */
  readonly exclusive?: boolean;
  readonly truncate?: boolean;
  /** Fail unless the path is a directory. */
  readonly directory?: boolean;
  /** `O_SYNC`: every write is followed by an `fsync`. */
  readonly sync?: boolean;
}

export interface FileStatus {
  readonly kind: "file" | "directory";
  readonly inodeId: number;
  readonly size: number;
  readonly linkCount: number;
  readonly modifiedAtMs: number;
}

export type SeekOrigin = "start" | "current" | "end";

interface OpenFile {
  readonly inode: Inode;
  readonly flags: OpenFlags;
  offset: number;
}

/** A name in a directory, and the inode that it refers to, if it exists. */
interface Entry extends Place {
  readonly inode: Inode | undefined;
}

/** Called just before and just after each disk change or sync. */
export type DiskWatcher = (when: CrashPoint["when"], call: DiskCall) => void;

export class ProcessFiles {
  readonly #watcher: DiskWatcher;
  readonly #disk: MemoryDisk;
  readonly #openFiles = new Map<number, OpenFile>();
  #nextDescriptor = FIRST_DESCRIPTOR;
  #workingDirectory = DATA_DIRECTORY;

  constructor(disk: MemoryDisk, watcher: DiskWatcher = () => {}) {
    this.#watcher = watcher;
    this.#disk = disk;
  }

  getcwd(): string {
    return this.#workingDirectory;
  }

  /** Makes a folder of the real machine the working directory. */
  enter(absolutePath: string): void {
    this.#workingDirectory = absolutePath;
  }

  chdir(path: string): void {
    this.#findDirectory(path);
    this.#workingDirectory = this.resolve(path);
  }

  /** Returns the absolute path, without `.` and `..`. It need not exist. */
  resolve(path: string): string {
    const names: string[] = [];
    for (const name of this.#split(path)) {
      if (name === "..") names.pop();
      else if (name !== ".") names.push(name);
    }
    return `/${names.join("/")}`;
  }

  open(path: string, flags: OpenFlags): number {
    if (this.#openFiles.size >= MAX_OPEN_FILES) throw new DiskError("EMFILE", path);
    if (flags.directory) this.#findDirectory(path);
    const entry = this.#findEntry(path);
    if (entry.inode === undefined && !flags.create) throw new DiskError("ENOENT", path);
    if (entry.inode !== undefined && flags.create && flags.exclusive) throw new DiskError("EEXIST", path);
    if (entry.inode === undefined && path.endsWith("/")) throw new DiskError("EISDIR", path);
    const inode = entry.inode ?? this.#perform("write", () => this.#disk.createFile(entry));
    if (inode.kind === "file") {
      if (flags.truncate) this.#truncate(inode, 0);
      inode.openCount += 1;
    } else if (flags.write) {
      throw new DiskError("EISDIR", path);
    }
    const descriptor = this.#nextDescriptor++;
    this.#openFiles.set(descriptor, { inode, flags, offset: 0 });
    return descriptor;
  }

  close(descriptor: number): void {
    const { inode } = this.#getOpenFile(descriptor);
    this.#openFiles.delete(descriptor);
    if (inode.kind === "file") this.#disk.close(inode);
  }

  /** Call this when the process ends, to free the space of files that were deleted while open. */
  closeAll(): void {
    for (const descriptor of this.#openFiles.keys()) this.close(descriptor);
  }

  /**
   * Reads until `target` is full or the file ends. Returns the number of bytes read.
   *
   * @param position - where to start. If null, uses and advances the descriptor's offset.
   */
  read(descriptor: number, target: Uint8Array, position: number | null): number {
    const openFile = this.#getOpenFile(descriptor);
    if (!openFile.flags.read) throw new DiskError("EBADF");
    const file = requireFile(openFile.inode);
    const start = requireOffset(position ?? openFile.offset);
    const count = this.#disk.read(file, target, start);
    if (position === null) openFile.offset += count;
    return count;
  }

  /** @param position - null writes at the descriptor's offset, and advances it */
  write(descriptor: number, bytes: Uint8Array, position: number | null): void {
    const openFile = this.#getOpenFile(descriptor);
    if (!openFile.flags.write) throw new DiskError("EBADF");
    const file = requireFile(openFile.inode);
    const start = openFile.flags.append ? file.size : requireOffset(position ?? openFile.offset);
    this.#perform("write", () => this.#disk.write(file, bytes, start));
    if (position === null) openFile.offset = start + bytes.length;
    if (openFile.flags.sync) this.fsync(descriptor);
  }

  /** Moves the descriptor's offset, and returns it. */
  lseek(descriptor: number, distance: number, origin: SeekOrigin): number {
    const openFile = this.#getOpenFile(descriptor);
    const starts = { start: 0, current: openFile.offset, end: describeInode(openFile.inode).size };
    openFile.offset = requireOffset(starts[origin] + distance);
    return openFile.offset;
  }

  /** See `MemoryDisk.install`. */
  install(action: () => void): void {
    this.#disk.install(action);
  }

  /** See `MemoryDisk.readOnly`. */
  readOnly<T>(action: () => T): T {
    return this.#disk.readOnly(action);
  }

  /** Makes a file's content durable, or a directory's entries. */
  fsync(descriptor: number): void {
    const { inode } = this.#getOpenFile(descriptor);
    this.#perform("sync", () => this.#disk.sync(inode));
  }

  ftruncate(descriptor: number, size: number): void {
    const { inode, flags } = this.#getOpenFile(descriptor);
    if (!flags.write) throw new DiskError("EINVAL");
    this.#truncate(requireFile(inode), requireOffset(size));
    if (flags.sync) this.fsync(descriptor);
  }

  truncate(path: string, size: number): void {
    this.#truncate(requireFile(this.#findInode(path), path), requireOffset(size));
  }

  stat(path: string): FileStatus {
    return describeInode(this.#findInode(path));
  }

  fstat(descriptor: number): FileStatus {
    return describeInode(this.#getOpenFile(descriptor).inode);
  }

  mkdir(path: string): void {
    const entry = this.#findEntry(path);
    if (entry.inode !== undefined) throw new DiskError("EEXIST", path);
    this.#perform("write", () => this.#disk.createDirectory(entry));
  }

  /** Returns the names in sorted order. */
  readdir(path: string): string[] {
    return this.#disk.list(this.#findDirectory(path)).sort();
  }

  /** Creates a hard link. */
  link(existing: string, path: string): void {
    const inode = this.#findInode(existing);
    const entry = this.#findEntry(path);
    if (entry.inode !== undefined) throw new DiskError("EEXIST", path);
    if (path.endsWith("/")) throw new DiskError("ENOENT", path);
    if (inode.kind === "directory") throw new DiskError("EPERM", existing);
    this.#perform("write", () => this.#disk.link(entry, inode));
  }

  unlink(path: string): void {
    const file = requireFile(this.#findInode(path), path);
    this.#remove(path, file);
  }

  rmdir(path: string): void {
    this.#remove(path, this.#findRemovableDirectory(path));
  }

  /** Replaces `to` atomically, if it exists. */
  rename(from: string, to: string): void {
    const inode = this.#findInode(from);
    const source = this.#findEntry(from);
    const target = this.#findEntry(to);
    if (inode.kind === "file" && to.endsWith("/")) throw new DiskError("ENOTDIR", to);
    if (target.inode === inode) return;
    const isIntoItself = inode === this.#disk.root || this.resolve(to).startsWith(`${this.resolve(from)}/`);
    if (isIntoItself) throw new DiskError("EINVAL", to);
    if (target.inode !== undefined) {
      if (inode.kind === "file") requireFile(target.inode, to);
      else this.#findRemovableDirectory(to);
    }
    this.#perform("write", () => this.#disk.rename(source, target, inode));
  }

  #remove(path: string, inode: Inode): void {
    const entry = this.#findEntry(path);
    this.#perform("write", () => this.#disk.remove(entry, inode));
  }

  #truncate(file: FileInode, size: number): void {
    this.#perform("write", () => this.#disk.truncate(file, size));
  }

  #perform<T>(call: DiskCall, action: () => T): T {
    this.#watcher("before", call);
    const result = action();
    this.#watcher("after", call);
    return result;
  }

  #findRemovableDirectory(path: string): DirectoryInode {
    const directory = this.#findDirectory(path);
    if (directory === this.#disk.root) throw new DiskError("EINVAL", path);
    if (this.#disk.list(directory).length > 0) throw new DiskError("ENOTEMPTY", path);
    return directory;
  }

  #getOpenFile(descriptor: number): OpenFile {
    const openFile = this.#openFiles.get(descriptor);
    if (openFile === undefined) throw new DiskError("EBADF");
    return openFile;
  }

  #findInode(path: string): Inode {
    const { inode } = this.#findEntry(path);
    if (inode === undefined) throw new DiskError("ENOENT", path);
    return inode;
  }

  #findDirectory(path: string): DirectoryInode {
    const inode = this.#findInode(path);
    if (inode.kind !== "directory") throw new DiskError("ENOTDIR", path);
    return inode;
  }

  /**
   * Resolves a path. Only the last component may be missing, so even `missing/../a` fails. A trailing slash
   * after a regular file's name also fails.
   */
  #findEntry(path: string): Entry {
    const { root } = this.#disk;
    let entry: Entry = { parent: root, name: "", path: "", inode: root };
    const ancestors: Entry[] = [];
    for (const name of this.#disk.canonicalize(this.#split(path))) {
      const parent = entry.inode;
      if (parent === undefined) throw new DiskError("ENOENT", path);
      if (parent.kind !== "directory") throw new DiskError("ENOTDIR", path);
      if (name === "..") {
        entry = ancestors.pop() ?? entry;
      } else if (name !== ".") {
        ancestors.push(entry);
        const place: Place = { parent, name, path: `${entry.path}/${name}` };
        entry = { parent, name, path: place.path, inode: this.#disk.lookUp(place) };
      }
    }
    if (path.endsWith("/") && entry.inode?.kind === "file") throw new DiskError("ENOTDIR", path);
    return entry;
  }

  /** Returns the names from the root to the path, including `.` and `..`. */
  #split(path: string): string[] {
    if (path === "") throw new DiskError("ENOENT", path);
    if (path.includes("\0")) throw new DiskError("EINVAL", path);
    const absolutePath = path.startsWith("/") ? path : `${this.#workingDirectory}/${path}`;
    if (absolutePath.length > MAX_PATH_LENGTH) throw new DiskError("ENAMETOOLONG");
    const names = absolutePath.split("/").filter((name) => name !== "");
    if (names.some((name) => name.length > MAX_NAME_LENGTH)) throw new DiskError("ENAMETOOLONG", path);
    return names;
  }
}

function requireFile(inode: Inode, path?: string): FileInode {
  if (inode.kind !== "file") throw new DiskError("EISDIR", path);
  return inode;
}

function requireOffset(offset: number): number {
  if (!Number.isSafeInteger(offset) || offset < 0) throw new DiskError("EINVAL");
  return offset;
}

function describeInode(inode: Inode): FileStatus {
  const size = inode.kind === "file" ? inode.size : 0;
  const linkCount = inode.kind === "file" ? inode.linkCount : 1;
  return { kind: inode.kind, inodeId: inode.id, size, linkCount, modifiedAtMs: inode.modifiedAtMs };
}
