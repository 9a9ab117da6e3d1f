import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { relative, sep } from "node:path";
import type { SourceFile } from "@gossip-glomers/history";

/** Reads the first bytes of a file, as UTF-8. */
export function readHead(path: string, maxBytes: number): string {
  const file = openSync(path, "r");
  try {
    const buffer = Buffer.alloc(maxBytes);
    return buffer.toString("utf8", 0, readSync(file, buffer));
  } finally {
    closeSync(file);
  }
}

/** A folder that cannot be examined counts as missing. */
export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** Returns the path by which reports name a file: the one that works from the user's directory. */
export function toUserPath(path: string, directory: string): string {
  return relative(directory, path).replaceAll(sep, "/");
}

export function readSource(path: string, directory: string): SourceFile {
  return { file: toUserPath(path, directory), text: readFileSync(path, "utf8") };
}
