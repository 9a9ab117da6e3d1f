/**
 * Compresses a finished run's trace with gzip, without holding the whole file in memory. A gzip file consists
 * of one or more *members*, each a complete compressed stream.
 */

import { closeSync, fstatSync, openSync, readSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import zlib from "node:zlib";
import { writeAll } from "./file-writing.ts";
import { COMPRESSED_TRACE_FILE, TRACE_FILE } from "./files.ts";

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
 * Writes a gzip member (RFC 1952, section 2.3) piece by piece, because `gzipSync` would need the whole trace
 * in memory. With `Z_SYNC_FLUSH`, each piece ends on a byte boundary and leaves the deflate stream open for
 * the next.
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
