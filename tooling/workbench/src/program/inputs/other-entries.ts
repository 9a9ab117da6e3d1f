/** Tells which other nodes of a project are no part of a program, so that an edit of one leaves its passes valid. */
import { basename, dirname, join, resolve } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { isGoProgram } from "@gossip-glomers/guests/node";
import { isWithin } from "../files/project-files.ts";
import { isSource } from "../files/source-tree.ts";
import type { DiskCache } from "./disk-cache.ts";
import { getStem } from "./file-kinds.ts";
import type { Mentions } from "./mentions.ts";
import type { InputScope } from "./scope.ts";

/** If the program is none of the project's nodes, or has a build of its owner's, it may be made from any of them. */
export function listOtherEntries({ subject, root, path }: InputScope, disk: DiskCache): readonly string[] {
  const nodes = disk.listNodes(root);
  const own = nodes.find(({ entry, launch: { start, build } }) => {
    if (subject.build !== undefined) return build !== null && start.file === subject.file;
    return join(root, entry) === path || (resolve(root, start.file) === path && isGoProgram(path));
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

/** An import names the file and, unless that is beside or above the importer, its folder. Go cannot import a `main`. */
export function mayImport(importer: string, { words }: Mentions, entry: string): boolean {
  if (entry.endsWith(".go") || !isSource(importer)) return false;
  const isNamed = (name: string): boolean => (name.match(/\w+/g) ?? []).every((word) => words.has(word));
  const isFileNamed = /^(index|__init__|mod)$/.test(getStem(entry)) || isNamed(getStem(entry));
  return isFileNamed && (isWithin(importer, dirname(entry)) || isNamed(basename(dirname(entry))));
}
