/**
 * Finds the other nodes in a project that a program does not use. Editing those nodes should not invalidate
 * the program's passing results.
 */
import { basename, dirname, join, resolve } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { expandIfSet } from "@gossip-glomers/host/build/expand-references";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { detectLanguage } from "../detect-language.ts";
import type { DiskCache } from "./disk-cache.ts";
import { getStem, isFolderModule } from "./file-kinds.ts";
import type { Mentions } from "./mentions.ts";
import type { InputScope } from "./scope.ts";

/**
 * Lists the entry files of the project's other nodes. Returns an empty list if the program has a custom build
 * or was not found by discovery. Such a program could be built from any of those files.
 */
export function listOtherEntries({ subject, root, path }: InputScope, disk: DiskCache): readonly string[] {
  const nodes = disk.listNodes(root);
  const own = nodes.find(({ entry, launch: { start, build } }) => {
    if (subject.build !== undefined) return build !== null && start.file === subject.file;
    return (
      join(root, entry) === path || (resolve(root, start.file) === path && detectLanguage(path).isPackage)
    );
  });
  if (own === undefined) return [];
  const entries = nodes.filter((node) => node !== own).map(({ entry }) => join(root, entry));
  // If an argument or environment variable mentions another node, omit that node from the list. The program
  // may import it dynamically.
  const settings = [...subject.args, ...Object.values(subject.env ?? {})].map(expandIfSet);
  const words = new Set(
    [...splitShellWords(subject.file).slice(1), ...settings].flatMap((word) => word.split(/[=.:]/)),
  );
  // Also omit entry files in the program's own Go package. They affect the program, because a second `main`
  // breaks the build.
  return entries.filter((entry) => dirname(entry) !== path && !words.has(getStem(entry)));
}

/**
 * The words that must appear in code that imports a given file. The file's name is required. The folder's
 * name is required only if the importer is outside that folder.
 */
export interface ImportWords {
  readonly folder: string;
  readonly fileWords: readonly string[];
  readonly folderWords: readonly string[];
}

/** Returns null for a Go program, because Go cannot import a `main`. */
export function getImportWords(entry: string): ImportWords | null {
  if (entry.endsWith(".go")) return null;
  const folder = dirname(entry);
  const fileWords = isFolderModule(entry) ? [] : splitWords(getStem(entry));
  return { folder, fileWords, folderWords: splitWords(basename(folder)) };
}

export function mayImport(importer: string, { hasWord }: Mentions, importWords: ImportWords): boolean {
  if (!importWords.fileWords.every(hasWord)) return false;
  return isWithin(importer, importWords.folder) || importWords.folderWords.every(hasWord);
}

function splitWords(name: string): readonly string[] {
  return name.match(/\w+/g) ?? [];
}
