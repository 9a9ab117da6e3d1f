/** Tells whether a program's code has changed: lists its files, and hashes them. */
import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Subject } from "@gossip-glomers/engine";
import { findWatchedPath, listWatchedDependencies } from "../watch/watched-path.ts";
import { isCommandLine, listNamedFiles } from "./command-line.ts";
import { findPrograms } from "./discovery/find-programs.ts";
import { resolveSubjectPath } from "./resolve-subject.ts";
import { scanSourceTree } from "./source-tree.ts";

/** Lists the sources and manifests in a folder, and for a command that is not built, the files that it names. */
export function listFolderSources(folder: string, subject: Subject, directory: string): readonly string[] {
  const { sources, manifests } = scanSourceTree(folder);
  const isPrebuilt = subject.build === undefined && isCommandLine(subject, directory);
  const named = isPrebuilt ? listNamedFiles(subject.file, directory) : [];
  return [...[...sources, ...manifests].map((path) => join(folder, path)), ...named];
}

/**
 * Returns the sorted, absolute paths of the files that a program consists of. An executable without a build stands
 * for itself. The list may have files that the program does not use, but not the entries of other programs.
 *
 * @throws {OptionError} if the program does not exist
 */
export async function listProgramFiles(subject: Subject, directory: string): Promise<readonly string[]> {
  const root = await findWatchedPath(subject, directory);
  if (!statSync(root).isDirectory()) return [root];
  const path =
    subject.build === undefined
      ? await resolveSubjectPath(subject, directory)
      : resolve(directory, subject.file);
  const dependencies = await listWatchedDependencies(subject, directory);
  const files = new Set(
    [...new Set([root, ...dependencies])].flatMap((folder) => listFolderSources(folder, subject, directory)),
  );

  const { candidates } = findPrograms(root);
  const own = candidates.find(
    ({ entry, launch: { start } }) =>
      start.file === subject.file || [join(root, entry), resolve(root, start.file)].includes(path),
  );
  if (subject.build === undefined && statSync(path).isFile()) files.add(path);
  // If the program is none of the candidates, it may be built from any of them.
  for (const other of own === undefined ? [] : candidates) {
    if (other === own || !other.isNode) continue;
    const entry = join(root, other.entry);
    const isGoPackage = entry.endsWith(".go") && other.launch.start.file !== other.entry;
    for (const file of files) {
      if (file === entry || (isGoPackage && file.endsWith(".go") && dirname(file) === dirname(entry)))
        files.delete(file);
    }
  }
  return [...files].sort();
}

/** Hashes the names and contents of files. The result survives a move of their folder. */
export function digestFiles(paths: readonly string[]): string {
  const hash = createHash("sha256");
  for (const path of paths) {
    const content = readIfPresent(path);
    hash.update(`${basename(path)}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex");
}

/** An editor may be replacing the file just now. */
function readIfPresent(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch {
    return new Uint8Array();
  }
}
