/** The file system that stored runs are read from. Nothing here needs Node, so it also runs in a browser. */
import { decodeText } from "../text.ts";

/**
 * A read-only file system: the disk (`disk.ts`), or the files that a user dropped onto a page. Paths are
 * separated by slashes.
 */
export interface Files {
  /**
   * Returns a file's content, decompressed if it is gzipped.
   *
   * @throws {Error} if there is no such file
   */
  read(path: string): Uint8Array;
  /** Yields an uncompressed file in chunks. In-memory file systems omit this method. */
  readInChunks?(path: string): Iterable<Uint8Array>;
  isFile(path: string): boolean;
  /** Returns the names in a folder, or null if there is no such folder. */
  list(path: string): readonly string[] | null;
}

export function joinPath(folder: string, name: string): string {
  return folder.endsWith("/") ? `${folder}${name}` : `${folder}/${name}`;
}

export function readText(files: Files, path: string): string {
  return decodeText(files.read(path));
}

/** Returns the path of the first of `names` that is a file in `folder`, or null. */
export function findFirstFile(folder: string, names: readonly string[], files: Files): string | null {
  return names.map((name) => joinPath(folder, name)).find((path) => files.isFile(path)) ?? null;
}

/**
 * The uncompressed trace, written during a run. It remains if the run was killed or used an early glomers
 * version.
 */
export const TRACE_FILE: string = "trace.jsonl";
/** The gzipped trace of a finished run, about a tenth the size of `TRACE_FILE`. */
export const COMPRESSED_TRACE_FILE: string = `${TRACE_FILE}.gz`;

export function findTraceFile(directory: string, files: Files): string | null {
  return findFirstFile(directory, [COMPRESSED_TRACE_FILE, TRACE_FILE], files);
}

/** Skips the hidden companion files that macOS (`._n0.log`) and Emacs (`.#n0.log`) create. */
export function listWithExtension(files: Files, folder: string, extension: string): string[] {
  return (files.list(folder) ?? []).filter((name) => name.endsWith(extension) && !/^\.[_#]/.test(name));
}
