/** Reads stored runs from the local disk. */
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readSync, statSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { COMPRESSION_CHUNK_BYTES } from "./compress-trace.ts";
import { COMPRESSED_TRACE_FILE, type Files } from "./files.ts";
import { hasHistory, isRun } from "./read-run.ts";
import { withStoreError } from "./store-error.ts";

/** Caches the contents of pipes. A pipe can be read only once, but locating an error rereads the history. */
const pipeContents = new Map<string, Buffer>();

/** Supplies the text of a pipe that the caller, or another process, has already read. */
export function setPipeContent(path: string, text: Buffer): void {
  pipeContents.set(path, text);
}

function readFileOrPipe(path: string): Buffer {
  const known = pipeContents.get(path);
  if (known !== undefined) return known;
  const stored = readFileSync(path);
  const bytes = path.endsWith(".gz") ? gunzipSync(stored) : stored;
  if (statSync(path).isFIFO()) pipeContents.set(path, bytes);
  return bytes;
}

/** Pipes count as files, so that `/dev/stdin` and a shell's `<(…)` work. */
function isFileOrPipe(path: string): boolean {
  if (pipeContents.has(path)) return true;
  // `statSync` throws ENOTDIR for a path below a file.
  if (!existsSync(path)) return false;
  const stats = statSync(path);
  return stats.isFile() || stats.isFIFO();
}

const READ_CHUNK_BYTES = 2 ** 16;

export function* readInChunks(path: string): Iterable<Uint8Array> {
  const descriptor = openSync(path, "r");
  try {
    for (;;) {
      const chunk = Buffer.allocUnsafe(READ_CHUNK_BYTES);
      const length = readSync(descriptor, chunk);
      if (length === 0) return;
      yield chunk.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

export const disk: Files = {
  read: readFileOrPipe,
  readInChunks,
  isFile: isFileOrPipe,
  list: (path) => (existsSync(path) && statSync(path).isDirectory() ? readdirSync(path) : null),
};

/**
 * Returns the folder itself if it is a run, or else the runs below it, sorted by name. Symbolic links below
 * it are not followed, because `store/latest` would list a run twice.
 *
 * @throws {StoreError} if the folder cannot be read
 */
export function findRuns(directory: string): readonly string[] {
  if (hasHistory(directory, disk)) return [directory];
  const advice = "name the folder of a run, such as store/latest";
  const entries = withStoreError(`${directory} cannot be read`, advice, () =>
    readdirSync(directory, { withFileTypes: true }),
  );
  const runs = entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(directory, name))
    .sort()
    .flatMap(findRuns);
  // Prefer the runs in subfolders, so that a stray jepsen.log, such as saved output, does not hide them.
  return runs.length === 0 && isRun(directory, disk) ? [directory] : runs;
}

/** A gzip member ends with the length of its content, in this many bytes (RFC 1952, section 2.3.1). */
const GZIP_LENGTH_BYTES = 4;

/**
 * Returns a trace file, compressed or not, as a single gzip member. Browsers cannot decompress several.
 *
 * @throws {RangeError} if the trace's text is longer than `maxBytes`
 */
export function readGzippedTrace(path: string, maxBytes: number): Uint8Array {
  const bytes = readFileSync(path);
  if (!path.endsWith(COMPRESSED_TRACE_FILE)) {
    if (bytes.length > maxBytes) throw new RangeError(`${path} has ${bytes.length} bytes`);
    return gzipSync(bytes);
  }
  const lastMemberLength = bytes.readUInt32LE(bytes.length - GZIP_LENGTH_BYTES);
  // Avoid decompressing a large trace. In a multi-member file, no member exceeds the chunk size. So if the
  // last member is larger, it must be the only member.
  if (lastMemberLength > COMPRESSION_CHUNK_BYTES && lastMemberLength <= maxBytes) return bytes;
  const text = gunzipSync(bytes, { maxOutputLength: maxBytes });
  return lastMemberLength === text.length ? bytes : gzipSync(text);
}
