/**
 * File helpers for the packages that run on Node.js.
 *
 * The functions that test or list a path never throw, and neither do those named `…IfPresent`. They treat
 * what cannot be examined as missing, because a path may come from a node's output, or vanish while we look.
 */
import { randomUUID } from "node:crypto";
import {
  closeSync,
  type Dirent,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";

/** Returns undefined if `access` throws. */
export function ifAccessible<Result>(access: () => Result): Result | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}

export function statIfPresent(path: string): Stats | undefined {
  // Most misses then need no error, whose stack trace is slow to create.
  return ifAccessible(() => statSync(path, { throwIfNoEntry: false }));
}

export function isRegularFile(path: string): boolean {
  return statIfPresent(path)?.isFile() === true;
}

export function isFolder(path: string): boolean {
  return statIfPresent(path)?.isDirectory() === true;
}

export function hasExecuteBit(path: string): boolean {
  const stats = statIfPresent(path);
  return stats?.isFile() === true && (stats.mode & 0o111) !== 0;
}

export function listNames(folder: string): string[] {
  return ifAccessible(() => readdirSync(folder)) ?? [];
}

export function listEntries(folder: string): Dirent[] {
  return ifAccessible(() => readdirSync(folder, { withFileTypes: true })) ?? [];
}

/** Lists a directory, its parent, and so on up to the root. */
export function listAncestors(directory: string): readonly string[] {
  const parent = dirname(directory);
  return parent === directory ? [directory] : [directory, ...listAncestors(parent)];
}

/** Reads a UTF-8 file that a program wrote, such as one in `/proc`. A missing file counts as empty. */
export function readIfPresent(path: string): string {
  return ifAccessible(() => readFileSync(path, "utf8")) ?? "";
}

/** Reads at most `maxBytes` bytes, from the offset `start` or else from the beginning. */
export function readBytes(path: string, maxBytes: number, start: number | null = null): Buffer {
  const file = openSync(path, "r");
  try {
    const buffer = Buffer.allocUnsafe(maxBytes);
    return buffer.subarray(0, readSync(file, buffer, 0, maxBytes, start));
  } finally {
    closeSync(file);
  }
}

/** Reads the first bytes of a file, as UTF-8. */
export function readHead(path: string, maxBytes: number): string {
  return readBytes(path, maxBytes).toString();
}

/** Writes a file so that a reader sees all of the content or none of it. */
export function writeAtomically(path: string, content: string | Uint8Array, mode?: number): void {
  const temporary = `${path}.${randomUUID()}.new`;
  try {
    writeFileSync(temporary, content, { mode });
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}
