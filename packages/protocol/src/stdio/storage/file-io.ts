/** Reads and writes files in pieces, because the sizes of buffers and strings are limited. */
import { closeSync, fsyncSync, openSync, readSync, writeSync } from "node:fs";

export const NEWLINE = 0x0a;

const CHUNK_BYTES = 2 ** 16;

/** The errors with which some network and FUSE file systems refuse to sync any directory. */
const UNSUPPORTED_SYNC_CODES: readonly unknown[] = ["EINVAL", "ENOTSUP", "ENOSYS", "EBADF"];

/** Yields a file's bytes from `start` to `end`, or to the end of the file. */
export function* readChunks(path: string, start = 0, end: number = Infinity): Generator<Buffer> {
  const descriptor = openSync(path, "r");
  try {
    let position = start;
    while (position < end) {
      const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end - position));
      const byteCount = readSync(descriptor, chunk, 0, chunk.length, position);
      if (byteCount === 0) return;
      position += byteCount;
      yield chunk.subarray(0, byteCount);
    }
  } finally {
    closeSync(descriptor);
  }
}

/** Yields each line with its newline, and then whatever follows the last newline. */
export function* splitLines(chunks: Iterable<Buffer>): Generator<Buffer, undefined> {
  let earlierParts: Buffer[] = [];
  for (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE) + 1; end > 0; end = chunk.indexOf(NEWLINE, start) + 1) {
      const lastPart = chunk.subarray(start, end);
      yield earlierParts.length === 0 ? lastPart : Buffer.concat([...earlierParts, lastPart]);
      earlierParts = [];
      start = end;
    }
    if (start < chunk.length) earlierParts.push(chunk.subarray(start));
  }
  if (earlierParts.length > 0) yield Buffer.concat(earlierParts);
}

/** Repeats a write that the system has only partly done. */
export function writeFully(descriptor: number, bytes: Buffer, position: number): void {
  let writtenBytes = 0;
  while (writtenBytes < bytes.length) {
    const remainingBytes = bytes.length - writtenBytes;
    writtenBytes += writeSync(descriptor, bytes, writtenBytes, remainingBytes, position + writtenBytes);
  }
}

/** Saves the names of a directory's files, if the system can. Syncing a file saves only its content. */
export function syncDirectory(path: string): void {
  if (process.platform === "win32") return;
  const descriptor = openSync(path, "r");
  try {
    fsyncSync(descriptor);
  } catch (error) {
    if (!UNSUPPORTED_SYNC_CODES.includes(getErrorCode(error))) throw error;
  } finally {
    closeSync(descriptor);
  }
}

/** Returns the code of a failed system call, such as `ENOENT`. */
export function getErrorCode(error: unknown): unknown {
  return Error.isError(error) && "code" in error ? error.code : undefined;
}
