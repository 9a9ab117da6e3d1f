/**
 * Implements the synchronous `node:fs` functions on top of the node's in-memory disk and standard streams.
 */
import { constants } from "node:fs";
import { posix } from "node:path";
import { DiskError } from "../../host/memory-disk.ts";
import {
  type FileStatus,
  type OpenFlags,
  type ProcessFiles,
  STANDARD_STREAMS,
} from "../../host/process-files.ts";
import type { ProcessSystem } from "./process-system.ts";
import type { StandardStreams } from "./standard-streams.ts";
import type { Unsupported } from "./unsupported.ts";

export type Path = string | Buffer | URL;
export type Data = string | ArrayBufferView;

export interface FileOptions {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  /** Whether to sync the file after writing it. */
  readonly flush?: boolean;
}

interface Range {
  readonly offset?: number;
  readonly length?: number;
  readonly position?: number | bigint | null;
}

/** The parts of a process that its file system uses. */
interface FileSystemParts {
  readonly system: ProcessSystem;
  readonly streams: StandardStreams;
  readonly unsupported: Unsupported;
}

const READ_CHUNK_BYTES = 65_536;

/** Each method implements the matching `fs.*Sync` function. */
export class SyncFileSystem {
  readonly #parts: FileSystemParts;
  readonly #files: ProcessFiles;
  #temporaryDirectoryCount = 0;

  constructor(parts: FileSystemParts) {
    this.#parts = parts;
    this.#files = parts.system.files;
  }

  open(path: Path, flags: string | number = "r"): number {
    return STANDARD_STREAMS.get(toText(path)) ?? this.#files.open(toText(path), parseFlags(flags));
  }

  close(descriptor: number): void {
    if (descriptor > 2) this.#files.close(descriptor);
  }

  read(descriptor: number, buffer: ArrayBufferView, ...rest: unknown[]): number {
    const { bytes, position } = selectRange(buffer, rest);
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
    const { bytes, position } = typeof data === "string" ? encodeText(data, rest) : selectRange(data, rest);
    if (descriptor === 1 || descriptor === 2) this.#parts.streams.write(descriptor, bytes);
    else this.#files.write(descriptor, bytes, position);
    return bytes.length;
  }

  readFile(file: Path | number, options?: FileOptions | BufferEncoding): string | Buffer {
    const { encoding, flag = "r" } = readOptions(options);
    const chunks: Buffer[] = [];
    this.#withDescriptor(file, flag, (descriptor) => {
      for (;;) {
        const chunk = Buffer.alloc(READ_CHUNK_BYTES);
        const count = this.read(descriptor, chunk);
        if (count === 0) return;
        chunks.push(chunk.subarray(0, count));
      }
    });
    const content = Buffer.concat(chunks);
    return encoding ? content.toString(encoding) : content;
  }

  writeFile(file: Path | number, data: Data, options?: FileOptions | BufferEncoding): void {
    const { encoding, flag = "w", flush } = readOptions(options);
    const bytes = typeof data === "string" ? Buffer.from(data, encoding ?? "utf8") : data;
    this.#withDescriptor(file, flag, (descriptor) => {
      this.write(descriptor, bytes);
      if (flush === true) this.fsync(descriptor);
    });
  }

  appendFile(file: Path | number, data: Data, options?: FileOptions | BufferEncoding): void {
    this.writeFile(file, data, { flag: "a", ...readOptions(options) });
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

  stat(path: Path, options?: { readonly throwIfNoEntry?: boolean }): object | undefined {
    if (options?.throwIfNoEntry === false && !this.exists(path)) return undefined;
    return toStats(this.#files.stat(toText(path)));
  }

  lstat(path: Path, options?: { readonly throwIfNoEntry?: boolean }): object | undefined {
    return this.stat(path, options);
  }

  fstat(descriptor: number): object {
    return toStats(this.#files.fstat(descriptor));
  }

  /**
   * Accepts paths that do not exist. Programs call `realpath` on their own modules to detect the entry point,
   * and those modules are not on the simulated disk.
   */
  realpath(path: Path): string {
    return this.#files.resolve(toText(path));
  }

  mkdir(path: Path, options?: { readonly recursive?: boolean }): void {
    const directory = this.realpath(path);
    if (options?.recursive === true) {
      if (this.#findStatus(directory)?.kind === "directory") return;
      this.mkdir(posix.dirname(directory), options);
    }
    this.#files.mkdir(directory);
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
    return names.map((name) => ({
      name,
      parentPath,
      ...describeKind(this.#files.stat(`${parentPath}/${name}`)),
    }));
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
    if (options?.recursive !== true || this.#files.stat(name).kind === "file") {
      this.#files.unlink(name);
      return;
    }
    for (const child of this.#files.readdir(name)) this.rm(`${name}/${child}`, options);
    this.#files.rmdir(name);
  }

  truncate(path: Path, size = 0): void {
    this.#files.truncate(toText(path), size);
  }

  ftruncate(descriptor: number, size = 0): void {
    this.#files.ftruncate(descriptor, size);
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

export function isPath(value: unknown): value is Path {
  return typeof value === "string" || value instanceof URL || Buffer.isBuffer(value);
}

export function toText(path: Path): string {
  if (path instanceof URL) return decodeURIComponent(path.pathname);
  if (typeof path === "string" || Buffer.isBuffer(path)) return path.toString();
  const message = `The "path" argument must be a string, a Buffer or a URL. Received ${typeof path}`;
  throw Object.assign(new TypeError(message), { code: "ERR_INVALID_ARG_TYPE" });
}

function readOptions(options: FileOptions | BufferEncoding | undefined): FileOptions {
  return typeof options === "string" ? { encoding: options } : (options ?? {});
}

function parseFlags(flags: string | number): OpenFlags {
  if (typeof flags === "number") {
    const has = (flag: number): boolean => (flags & flag) !== 0;
    return {
      read: !has(constants.O_WRONLY),
      write: has(constants.O_WRONLY | constants.O_RDWR),
      append: has(constants.O_APPEND),
      create: has(constants.O_CREAT),
      exclusive: has(constants.O_EXCL),
      truncate: has(constants.O_TRUNC),
      sync: has(constants.O_SYNC | constants.O_DSYNC),
    };
  }
  if (!/^[sx]?[rwa][sx]?\+?$/.test(flags))
    throw new TypeError(`The argument 'flags' is invalid. Received '${flags}'`);
  return {
    read: /[r+]/.test(flags),
    write: /[wa+]/.test(flags),
    append: flags.includes("a"),
    create: !flags.includes("r"),
    exclusive: flags.includes("x"),
    truncate: flags.includes("w"),
    sync: flags.includes("s"),
  };
}

interface Transfer {
  readonly bytes: Uint8Array;
  /** The file position, or null to use the descriptor's current offset. */
  readonly position: number | null;
}

/** @param args - offset, length and position, as separate arguments or in one object */
function selectRange(view: ArrayBufferView, args: readonly unknown[]): Transfer {
  const [first, length, position] = args;
  const range: Range = Object(
    typeof first === "object" && first !== null ? first : { offset: first, length, position },
  );
  const offset = range.offset ?? 0;
  const whole = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  const end = offset + (range.length ?? whole.length - offset);
  if (offset < 0 || end < offset || end > whole.length)
    throw new RangeError("The offset or the length is out of range");
  return { bytes: whole.subarray(offset, end), position: toPosition(range.position) };
}

/** @param args - position and encoding */
function encodeText(text: string, [position, encoding]: readonly unknown[]): Transfer {
  const isEncoding = typeof encoding === "string" && Buffer.isEncoding(encoding);
  return { bytes: Buffer.from(text, isEncoding ? encoding : "utf8"), position: toPosition(position) };
}

function toPosition(position: unknown): number | null {
  const isNumeric = typeof position === "number" || typeof position === "bigint";
  return isNumeric && position >= 0 ? Number(position) : null;
}

function describeKind({ kind }: FileStatus): object {
  return {
    isFile: () => kind === "file",
    isDirectory: () => kind === "directory",
    isSymbolicLink: () => false,
  };
}

function toStats(status: FileStatus): object {
  const { kind, inodeId, size, modifiedAtMs } = status;
  const stats = { ...describeKind(status), ino: inodeId, size, mode: kind === "file" ? 0o100644 : 0o040755 };
  for (const name of ["atime", "mtime", "ctime", "birthtime"]) {
    Object.assign(stats, { [name]: new Date(modifiedAtMs), [`${name}Ms`]: modifiedAtMs });
  }
  return stats;
}
