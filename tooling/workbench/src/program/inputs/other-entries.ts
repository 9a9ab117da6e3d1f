/** Tells which other nodes of a project are no part of a program, so that an edit of one leaves its passes valid. */
import { basename, dirname, join, resolve } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { isWithin } from "../files/project-files.ts";
import { detectLanguage } from "../runtimes/detect.ts";
import type { DiskCache } from "./disk-cache.ts";
import { getStem, isFolderModule } from "./file-kinds.ts";
import type { Mentions } from "./mentions.ts";
import type { InputScope } from "./scope.ts";

/** If the program is none of the project's nodes, or has a build of its owner's, it may be made from any of them. */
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
  // A script may import the module that an argument or a variable names.
  const settings = [...subject.args, ...Object.values(subject.env ?? {})];
  const words = new Set(
    [...splitShellWords(subject.file).slice(1), ...settings].flatMap((word) => word.split(/[=.:]/)),
  );
  // A second `main` in a Go package breaks its build.
  return entries.filter((entry) => dirname(entry) !== path && !words.has(getStem(entry)));
}

/** An import names the file and, unless that is beside or above the importer, its folder. */
export interface ImportSigns {
  readonly folder: string;
  readonly fileWords: readonly string[];
  readonly folderWords: readonly string[];
}

/** Returns null for a Go program, because Go cannot import a `main`. */
export function getImportSigns(entry: string): ImportSigns | null {
  if (entry.endsWith(".go")) return null;
  const folder = dirname(entry);
  const fileWords = isFolderModule(entry) ? [] : splitWords(getStem(entry));
  return { folder, fileWords, folderWords: splitWords(basename(folder)) };
}

export function mayImport(importer: string, { hasWord }: Mentions, signs: ImportSigns): boolean {
  if (!signs.fileWords.every(hasWord)) return false;
  return isWithin(importer, signs.folder) || signs.folderWords.every(hasWord);
}

function splitWords(name: string): readonly string[] {
  return name.match(/\w+/g) ?? [];
}
