/** Crash-safe primitives for writing a run's folders, links and files. */
import {
  closeSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readlinkSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import zlib from "node:zlib";
import { COMPRESSED_TRACE_FILE, TRACE_FILE } from "./files.ts";
import { withStoreError } from "./store-error.ts";
import { trySymlink } from "./try-symlink.ts";

/**
 * Creates a folder and its missing ancestors.
 *
 * Node's `recursive: true` never returns below `/proc`: there `mkdir` fails with ENOENT although the parent
 * exists, so Node creates the parent and retries forever.
 *
 * @throws {Error} the system error for the first folder that cannot be created
 */
export function makeFolder(path: string): void {
  if (isDirectory(path)) return;
  const parent = dirname(path);
  if (parent !== path) makeFolder(parent);
  try {
    mkdirSync(path);
  } catch (error) {
    // A concurrent run may have created the folder in the meantime.
    if (!isDirectory(path)) throw error;
  }
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

const RUN_FOLDER = /^\d{8}T\d{6}\.\d{3}/;

/** Whether a link may be put at this path. Anything but a link to a run's folder belongs to the user. */
export function isRunLinkOrMissing(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats === undefined || (stats.isSymbolicLink() && RUN_FOLDER.test(basename(readlinkSync(path))));
}

/**
 * Points a symbolic link at `target`. The link is relative, so that the store can be moved, and is replaced
 * atomically, so that `store/latest` is never missing. Where links are not allowed, or a file of the user's is in
 * the way, the run is stored without the link.
 */
export function replaceLink(link: string, target: string): void {
  if (!isRunLinkOrMissing(link)) return;
  // The pid makes the name unique across processes. Calls within one process cannot collide, because this
  // function is synchronous.
  const temporary = `${link}.${process.pid}.new`;
  withStoreError(`the link ${link} cannot be set`, "choose a folder that can be written to", () => {
    try {
      rmSync(temporary, { force: true });
      if (trySymlink(relative(dirname(link), target), temporary)) {
        renameSync(temporary, link);
      } else if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) {
        // Remove an existing link, created by another account, so that it does not keep pointing at an older
        // run.
        rmSync(link);
      }
    } finally {
      rmSync(temporary, { force: true });
    }
  });
}

const FLUSH_THRESHOLD_CHARS = 64 * 1024;

/**
 * A buffered, append-only file of lines.
 *
 * In virtual time, a system call per line would cost more than the run itself. Every write ends with a
 * newline, so an interrupted run never leaves half a line. Writes are synchronous, so they also work while
 * the process exits.
 */
export class LineWriter {
  readonly #path: string;
  readonly #descriptor: number;
  #bufferedLines: string[] = [];
  #bufferedChars = 0;
  #isClosed = false;

  /** @throws {StoreError} if the file exists or cannot be created */
  constructor(path: string) {
    this.#path = path;
    const advice = "choose a folder that can be written to";
    this.#descriptor = withStoreError(`${path} cannot be created`, advice, () => openSync(path, "wx"));
  }

  /** Appends `line` and a newline. Newlines inside `line` are not escaped. */
  append(line: string): void {
    if (this.#isClosed) throw new Error(`${this.#path} is closed; write before the run is finished`);
    this.#bufferedLines.push(line);
    this.#bufferedChars += line.length + 1;
    if (this.#bufferedChars >= FLUSH_THRESHOLD_CHARS) this.flush();
  }

  /** @throws {StoreError} if the write fails */
  flush(): void {
    if (this.#bufferedLines.length === 0) return;
    const bytes = Buffer.from(`${this.#bufferedLines.join("\n")}\n`);
    this.#bufferedLines = [];
    this.#bufferedChars = 0;
    withStoreError(`${this.#path} cannot be written`, "make room, or choose another folder", () =>
      writeAll(this.#descriptor, bytes),
    );
  }

  /** Flushes and closes the file. Idempotent. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    try {
      this.flush();
    } finally {
      closeSync(this.#descriptor);
    }
  }
}

/** Retries after a partial write. If a full disk caused the partial write, the retry throws that error. */
function writeAll(descriptor: number, bytes: Uint8Array): void {
  let written = 0;
  while (written < bytes.length) written += writeSync(descriptor, bytes, written);
}

/**
 * A trace up to this size is compressed as a single gzip member. The run's page can then embed the trace
 * without recompressing it.
 */
const MAX_SINGLE_MEMBER_BYTES = 150_000_000;
/**
 * A trace gets one gzip member per chunk of this size if it exceeds `MAX_SINGLE_MEMBER_BYTES`, or if this
 * version of Node lacks `zlib.crc32`.
 */
export const COMPRESSION_CHUNK_BYTES: number = 2 ** 24;
/**
 * A fast level, because every stored run waits for compression. Level 5 takes two to three times as long, and
 * saves only a fifth of the bytes.
 */
const GZIP_LEVEL = 2;
/** The magic number, the deflate method, no flags, no timestamp, and an unknown operating system. */
const GZIP_HEADER = Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff);
const DEFLATE_PIECE_BYTES = 2 ** 20;

/**
 * Replaces a finished run's trace with a compressed one. One of the two files is complete at all times. If
 * compression fails, for example on a full disk, the uncompressed trace stays.
 */
export function compressTrace(directory: string): void {
  const plain = join(directory, TRACE_FILE);
  const compressed = join(directory, COMPRESSED_TRACE_FILE);
  const temporary = `${compressed}.new`;
  try {
    gzipFile(plain, temporary);
    renameSync(temporary, compressed);
    rmSync(plain);
  } catch {
    rmSync(temporary, { force: true });
  }
}

function gzipFile(sourcePath: string, targetPath: string): void {
  const source = openSync(sourcePath, "r");
  const target = openSync(targetPath, "w");
  try {
    // Node has `crc32` only since 20.15 and 22.2.
    const isSingleMember =
      fstatSync(source).size <= MAX_SINGLE_MEMBER_BYTES && typeof zlib.crc32 === "function";
    if (isSingleMember) writeSingleMember(source, target);
    else writeMemberPerChunk(source, target);
  } finally {
    closeSync(source);
    closeSync(target);
  }
}

/**
 * Writes a gzip member (RFC 1952, section 2.3) piece by piece, because `gzipSync` would need the whole trace in
 * memory. With `Z_SYNC_FLUSH`, each piece ends on a byte boundary and leaves the deflate stream open for the next.
 */
function writeSingleMember(source: number, target: number): void {
  const options = { level: GZIP_LEVEL, finishFlush: zlib.constants.Z_SYNC_FLUSH };
  let checksum = 0;
  let length = 0;
  writeAll(target, GZIP_HEADER);
  for (const piece of readChunks(source, DEFLATE_PIECE_BYTES)) {
    writeAll(target, zlib.deflateRawSync(piece, options));
    checksum = zlib.crc32(piece, checksum);
    length += piece.length;
  }
  // An empty final block ends the deflate stream.
  writeAll(target, zlib.deflateRawSync(""));
  writeAll(target, encodeUint32(checksum));
  writeAll(target, encodeUint32(length));
}

/** Concatenated gzip members are a valid gzip file (RFC 1952, section 2.2). */
function writeMemberPerChunk(source: number, target: number): void {
  for (const chunk of readChunks(source, COMPRESSION_CHUNK_BYTES)) {
    writeAll(target, zlib.gzipSync(chunk, { level: GZIP_LEVEL }));
  }
}

/** All chunks share one buffer, so use each before asking for the next. */
function* readChunks(descriptor: number, chunkBytes: number): Generator<Uint8Array> {
  const buffer = Buffer.alloc(chunkBytes);
  for (let size = readSync(descriptor, buffer); size > 0; size = readSync(descriptor, buffer)) {
    yield buffer.subarray(0, size);
  }
}

function encodeUint32(value: number): Uint8Array {
  const bytes = Buffer.alloc(Uint32Array.BYTES_PER_ELEMENT);
  bytes.writeUInt32LE(value);
  return bytes;
}
