/**
 * Reads a program's source files for builds and reports. `withFileReader` redirects these reads, so that a
 * server which generates code can be rebuilt from a copy of the user's folder.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import type { SourceFile } from "@gossip-glomers/trace";
import { ifAccessible, isFolder, listAncestors } from "@gossip-glomers/trace/file-system";

type ReadFile = (path: string) => Buffer;

const fileReader = new AsyncLocalStorage<ReadFile>();

/** Makes `readProgramFile`, `readSource` and `findFolderWith` get their files from `read` while `work` runs. */
export function withFileReader<Result>(read: ReadFile, work: () => Result): Result {
  return fileReader.run(read, work);
}

function readContent(path: string): Buffer {
  return fileReader.getStore()?.(path) ?? readFileSync(path);
}

function isPresent(path: string): boolean {
  return existsSync(path) || ifAccessible(() => fileReader.getStore()?.(path)) !== undefined;
}

/**
 * Reads a program's source file or manifest as Node does: as UTF-8, without its byte order mark. Invalid bytes
 * are replaced, because Node runs such a file too.
 */
export function readProgramFile(path: string): string {
  return new TextDecoder().decode(readContent(path));
}

/** Returns the nearest folder above `file` that has a file of this name. */
export function findFolderWith(name: string, file: string): string | null {
  return listAncestors(dirname(file)).find((folder) => isPresent(join(folder, name))) ?? null;
}

/** Returns the path that reports show, relative to the user's directory. */
export function toUserPath(path: string, directory: string): string {
  return relative(directory, path).replaceAll(sep, "/");
}

export function readSource(path: string, directory: string): SourceFile {
  return { file: toUserPath(path, directory), text: readContent(path).toString() };
}

/**
 * Reads a source file that the build missed. The build can miss imports that use `sys.path` or a computed
 * name. The file must be inside `root`.
 */
export function readImportedSource(file: string, root: string, directory: string): SourceFile | undefined {
  const path = resolve(directory, file);
  if (!path.startsWith(join(root, sep))) return undefined;
  try {
    return readSource(path, directory);
  } catch {
    // The file may have been deleted since the run. Reports then omit its code.
    return undefined;
  }
}

/** Reads the files at `paths`. Skips files that are not UTF-8; the nodes load those from disk themselves. */
export function readSources(paths: readonly string[], directory: string): ReadonlyMap<string, SourceFile> {
  const sources = new Map<string, SourceFile>();
  for (const path of paths) {
    const bytes = readFileSync(path);
    if (isUtf8(bytes)) sources.set(path, { file: toUserPath(path, directory), text: bytes.toString() });
  }
  return sources;
}

/** Hashes the contents of all files in and below a folder, except hidden ones, which Finder and editors leave. */
export function hashFolder(folder: string): string {
  const hash = createHash("sha256");
  for (const name of readdirSync(folder).sort()) {
    if (name.startsWith(".")) continue;
    const path = join(folder, name);
    hash.update(isFolder(path) ? hashFolder(path) : readFileSync(path));
  }
  return hash.digest("hex");
}
