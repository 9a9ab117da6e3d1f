/** Measures a history before it is parsed, and stops reading as soon as it is too large. */
import { createReadStream, statSync } from "node:fs";
import { createGunzip } from "node:zlib";

export interface HistorySize {
  /** The length of the text, decompressed. */
  readonly bytes: number;
  /** A lower bound. */
  readonly operations: number;
}

export interface MeasuredHistory extends HistorySize {
  /** The text of a pipe, which cannot be read again. Null for a file. */
  readonly chunks: Buffer[] | null;
}

/** Matches an invocation in every format, but not Clojure's method `invoke` in an operation's stack trace. */
const INVOCATION = /:invoke[\s,}]|"type": ?"invoke"/g;
const CHUNK_BYTES = 2 ** 18;

/**
 * Treats `/dev/stdin` as a pipe even if it is a redirected file, because a child process cannot reopen it by
 * that name.
 */
export function isPipe(path: string): boolean {
  return /^\/dev\/(stdin$|fd\/)/.test(path) || statSync(path).isFIFO();
}

/**
 * Returns the history's size. Once `max` is exceeded, stops reading and returns the size so far.
 *
 * @throws {Error} if the file cannot be read or decompressed
 */
export async function measureHistory(path: string, max: HistorySize): Promise<MeasuredHistory> {
  const chunks: Buffer[] | null = isPipe(path) ? [] : null;
  let bytes = 0;
  let operations = 0;
  for await (const chunk of readText(path)) {
    bytes += chunk.length;
    operations += chunk.toString("latin1").match(INVOCATION)?.length ?? 0;
    // Copy the chunk. After a short read, it is a view of a larger buffer, and would keep that buffer alive.
    chunks?.push(Buffer.from(chunk));
    if (bytes > max.bytes || operations > max.operations) break;
  }
  return { bytes, operations, chunks };
}

function readText(path: string): AsyncIterable<Buffer> {
  const file = createReadStream(path, { highWaterMark: CHUNK_BYTES });
  if (!path.endsWith(".gz")) return file;
  const text = createGunzip({ chunkSize: CHUNK_BYTES });
  file.on("error", (error) => text.destroy(error));
  text.on("close", () => file.destroy());
  return file.pipe(text);
}
