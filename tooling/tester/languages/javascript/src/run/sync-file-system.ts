/**
 * Implements the synchronous `node:fs` functions on top of the node's in-memory disk and standard streams.
 */
import { constants, Dirent, Stats, statSync } from "node:fs";
import { posix } from "node:path";
import { DiskError } from "@gossip-glomers/host/simulation/memory-disk";
import {
  type FileStatus,
  type ProcessFiles,
  STANDARD_STREAMS,
} from "@gossip-glomers/host/simulation/process-files";
import { NS_PER_MS } from "@gossip-glomers/trace";
import {
  encodeText,
  type FileOptions,
  type Path,
  parseFlags,
  readOptions,
  selectRange,
  toText,
} from "./file-arguments.ts";
import type { ProcessSystem } from "./process-system.ts";
import type { StandardStreams } from "./standard-streams.ts";
import type { Unsupported } from "./unsupported.ts";

type Data = string | ArrayBufferView;

interface StatOptions {
  readonly throwIfNoEntry?: boolean;
  readonly bigint?: boolean;
}

/** The parts of a process that its file system uses. */
interface FileSystemParts {
  readonly system: ProcessSystem;
  readonly streams: StandardStreams;
  readonly unsupported: Unsupported;
}

/** Shared by all calls of `readFile`, because allocating it costs more than reading a small file. */
const READ_CHUNK = Buffer.alloc(65_536);

const FIXED_STATS = { dev: 1, uid: 0, gid: 0, rdev: 0, blksize: 4_096 };

/** Node does not export this class. */
const BIGINT_STATS: object = Object.getPrototypeOf(statSync("/", { bigint: true }));

/** The unit of `Stats.blocks`. */
const STAT_BLOCK_BYTES = 512;

/** Each method implements the matching `fs.*Sync` function, for arguments that `checkArguments` accepts. */
export class SyncFileSystem {
  readonly #parts: FileSystemParts;
  readonly #files: ProcessFiles;
  #temporaryDirectoryCount = 0;

  constructor(parts: FileSystemParts) {
    this.#parts = parts;
    this.#files = parts.system.files;
  }

  open(path: Path, flags?: string | number): number {
    return STANDARD_STREAMS.get(toText(path)) ?? this.#files.open(toText(path), parseFlags(flags));
  }

  close(descriptor: number): void {
    if (descriptor > 2) this.#files.close(descriptor);
  }

  read(descriptor: number, buffer: ArrayBufferView, ...rest: unknown[]): number {
    const { bytes, position } = selectRange("read", buffer, rest);
    if (descriptor !== 0) return this.#files.read(descriptor, bytes, position);
    const count = this.#parts.streams.read(bytes);
    if (count > 0 || bytes.length === 0) return count;
    // Abort the run instead of throwing, because the program might mistake the error for EAGAIN and retry
    // forever.
    return this.#parts.unsupported.abort(
      "a blocking read of stdin",
      "a program can block only if its source shows it, as in fs.readSync(0, …)",
    );
  }

  write(descriptor: number, data: Data, ...rest: unknown[]): number {
    const { bytes, position } =
      typeof data === "string" ? encodeText(data, rest) : selectRange("write", data, rest);
    if (descriptor === 1 || descriptor === 2) this.#parts.streams.write(descriptor, bytes);
    else this.#files.write(descriptor, bytes, position);
    return bytes.length;
  }

  readFile(file: Path | number, options?: FileOptions | BufferEncoding): string | Buffer {
    const { encoding, flag = "r" } = readOptions(options);
    const chunks: Buffer[] = [];
    this.#withDescriptor(file, flag, (descriptor) => {
      for (;;) {
        const count = this.read(descriptor, READ_CHUNK);
        if (count === 0) return;
        chunks.push(Buffer.from(READ_CHUNK.subarray(0, count)));
      }
    });
    const content = Buffer.concat(chunks);
    return encoding ? content.toString(encoding) : content;
  }

  writeFile(file: Path | number, data: Data, options?: FileOptions | BufferEncoding): void {
    const { encoding, flag, flush } = readOptions(options);
    const bytes = typeof data === "string" ? Buffer.from(data, encoding ?? "utf8") : data;
    this.#withDescriptor(file, flag ?? "w", (descriptor) => {
      this.write(descriptor, bytes);
      if (flush === true) this.fsync(descriptor);
    });
  }

  appendFile(file: Path | number, data: Data, options?: FileOptions | BufferEncoding): void {
    const given = readOptions(options);
    this.writeFile(file, data, { ...given, flag: given.flag ?? "a" });
  }

  copyFile(from: Path, to: Path, mode = 0): void {
    this.writeFile(to, this.readFile(from), { flag: mode & constants.COPYFILE_EXCL ? "wx" : "w" });
  }

  exists(path: Path): boolean {
    return this.#findStatus(toText(path)) !== null;
  }

  access(path: Path): void {
    this.#files.stat(toText(path));
  }

  stat(path: Path, options?: StatOptions): object | undefined {
    if (options?.throwIfNoEntry === false && !this.exists(path)) return undefined;
    return toStats(this.#files.stat(toText(path)), options);
  }

  lstat(path: Path, options?: StatOptions): object | undefined {
    return this.stat(path, options);
  }

  fstat(descriptor: number, options?: StatOptions): object {
    return toStats(this.#files.fstat(descriptor), options);
  }

  /**
   * Accepts paths that do not exist. Programs call `realpath` on their own modules to detect the entry point,
   * and those modules are not on the simulated disk.
   */
  realpath(path: Path): string {
    return this.#files.resolve(toText(path));
  }

  /** A recursive call returns the first directory that it created. */
  mkdir(path: Path, options?: { readonly recursive?: boolean }): string | undefined {
    const directory = this.realpath(path);
    if (options?.recursive !== true) return void this.#files.mkdir(directory);
    if (this.#findStatus(directory)?.kind === "directory") return undefined;
    const parent = posix.dirname(directory);
    const first = this.exists(parent) ? directory : this.mkdir(parent, options);
    this.#files.mkdir(directory);
    return first;
  }

  mkdtemp(prefix: string): string {
    for (;;) {
      const path = `${prefix}${String(++this.#temporaryDirectoryCount).padStart(6, "0")}`;
      if (this.exists(path)) continue;
      this.#files.mkdir(path);
      return path;
    }
  }

  readdir(
    path: Path,
    options?: { readonly withFileTypes?: boolean; readonly recursive?: boolean },
  ): unknown[] {
    if (options?.recursive === true)
      this.#parts.unsupported.refuse("a recursive fs.readdir", "it is not simulated");
    const parentPath = toText(path);
    const names = this.#files.readdir(parentPath);
    if (options?.withFileTypes !== true) return names;
    return names.map((name) => createDirent(name, parentPath, this.#files.stat(`${parentPath}/${name}`)));
  }

  rename(from: Path, to: Path): void {
    this.#files.rename(toText(from), toText(to));
  }

  unlink(path: Path): void {
    this.#files.unlink(toText(path));
  }

  rmdir(path: Path): void {
    this.#files.rmdir(toText(path));
  }

  rm(path: Path, options?: { readonly recursive?: boolean; readonly force?: boolean }): void {
    const name = toText(path);
    if (options?.force === true && !this.exists(name)) return;
    if (this.#files.stat(name).kind === "file") {
      this.#files.unlink(name);
      return;
    }
    if (options?.recursive !== true)
      throw Object.assign(new Error(`Path is a directory: ${name}`), {
        name: "SystemError",
        code: "ERR_FS_EISDIR",
      });
    for (const child of this.#files.readdir(name)) this.rm(`${name}/${child}`, options);
    this.#files.rmdir(name);
  }

  truncate(path: Path, size = 0): void {
    this.#files.truncate(toText(path), Math.max(0, size));
  }

  ftruncate(descriptor: number, size = 0): void {
    this.#files.ftruncate(descriptor, Math.max(0, size));
  }

  fsync(descriptor: number): void {
    if (descriptor > 2) this.#files.fsync(descriptor);
  }

  fdatasync(descriptor: number): void {
    this.fsync(descriptor);
  }

  /** Only checks that the file exists, because the disk has no permissions. */
  chmod(path: Path): void {
    this.access(path);
  }

  #findStatus(path: string): FileStatus | null {
    try {
      return this.#files.stat(path);
    } catch (error) {
      if (error instanceof DiskError) return null;
      throw error;
    }
  }

  #withDescriptor(file: Path | number, flag: string | number, use: (descriptor: number) => void): void {
    const descriptor = typeof file === "number" ? file : this.open(file, flag);
    try {
      use(descriptor);
    } finally {
      if (descriptor !== file) this.close(descriptor);
    }
  }
}

function createDirent(name: string, parentPath: string, { kind }: FileStatus): Dirent {
  const type = Reflect.get(constants, kind === "file" ? "UV_DIRENT_FILE" : "UV_DIRENT_DIR");
  return Reflect.construct(Dirent, [name, type, parentPath]);
}

/** Inherits Node's methods, such as `isFile`, which read `mode`. */
function toStats(status: FileStatus, options?: StatOptions): object {
  const { kind, inodeId, size, linkCount, modifiedAtMs } = status;
  const mode = kind === "file" ? 0o100644 : 0o040755;
  const blocks = Math.ceil(size / STAT_BLOCK_BYTES);
  const numbers = { ...FIXED_STATS, mode, nlink: linkCount, ino: inodeId, size, blocks };
  const stats = Object.assign(Object.create(options?.bigint ? BIGINT_STATS : Stats.prototype), numbers);
  for (const name of ["atime", "mtime", "ctime", "birthtime"]) {
    // Do not assign the date, because the setter in Node 26.0 would make the property non-enumerable.
    const value = new Date(modifiedAtMs);
    Object.defineProperty(stats, name, { value, enumerable: true, writable: true, configurable: true });
    stats[`${name}Ms`] = modifiedAtMs;
    if (options?.bigint) stats[`${name}Ns`] = modifiedAtMs * NS_PER_MS;
    // Node's own getter reads private fields.
    if (`${name}Instant` in stats) stats[`${name}Instant`] = stats[name].toTemporalInstant?.();
  }
  if (!options?.bigint) return stats;
  for (const [name, value] of Object.entries(stats)) {
    if (typeof value === "number") stats[name] = BigInt(Math.floor(value));
  }
  return stats;
}
