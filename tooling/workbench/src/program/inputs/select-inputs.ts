/**
 * Tells a program's own code and data from the rest of its inputs. The list of inputs errs on the side of a file too
 * many. But an edit of the program next door should neither start a round of `--watch` nor mark a pass as outdated.
 */
import { dirname } from "node:path";
import { listNamedFiles } from "../command-line.ts";
import { isWithin } from "../files/project-files.ts";
import { createSourceTree, isManifest, isSource } from "../files/source-tree.ts";
import { type DiskCache, statIfPresent } from "./disk-cache.ts";
import type { Inputs } from "./list-inputs.ts";
import { type InputScope, runsCommand } from "./scope.ts";

/** Logs and backups change without an edit. */
const BY_PRODUCTS = /(\.log|~)$/;

/** Bounds the polling, because a script may be in the user's home directory. */
const MAX_DATA_FILES = 1_000;

/** Returns the program's sources and manifests, and the executable if it has no build. */
export function selectCode(inputs: Inputs, scope: InputScope, disk: DiskCache): readonly string[] {
  const { subject, directory, path, root } = scope;
  const otherGoPackages = new Set(inputs.otherEntries.filter(isGoFile).map((entry) => dirname(entry)));
  // Go programs that share a folder are single files.
  otherGoPackages.delete(isGoFile(path) ? dirname(path) : path);
  const code = inputs.files
    .filter((file) => (isSource(file) || isManifest(file)) && isOwn(file, scope))
    .filter((file) => !(isGoFile(file) && otherGoPackages.has(dirname(file))));
  if (!runsCommand(subject, directory))
    return statIfPresent(path)?.isDirectory() ? code : [...new Set([...code, path])];

  // The command may have generated an ignored source, with the time of day in it.
  const unignored = disk.listUnignored(root);
  const handwritten = code.filter((file) => unignored.has(file) || !isWithin(file, root));
  const { sources, executables } = createSourceTree("/", listCommandFiles(scope));
  return [...new Set([...handwritten, ...sources, ...executables])];
}

/** Returns the folders whose files are the program's own. A compiled executable has none. */
export function selectFolders({ folders }: Inputs, scope: InputScope): readonly string[] {
  const isDependency = (folder: string): boolean => !isWithin(folder, scope.root) && isOwn(folder, scope);
  return folders.filter((folder) => folder === scope.codeRoot || isDependency(folder));
}

/** Returns the files beside the code that Git does not ignore. A command writes such files, so only those that it names count. */
export function selectData(inputs: Inputs, scope: InputScope, disk: DiskCache): readonly string[] {
  const files = runsCommand(scope.subject, scope.directory)
    ? listCommandFiles(scope)
    : selectFolders(inputs, scope).flatMap((folder) => [...disk.listUnignored(folder)]);
  const data = files.filter((file) => !isWithin(file, scope.store) && !BY_PRODUCTS.test(file));
  return data.slice(0, MAX_DATA_FILES);
}

/** A guest's build follows imports and `replace` directives to other projects. For a process, those are only guesses. */
function isOwn(path: string, { subject, root, codeRoot }: InputScope): boolean {
  return isWithin(path, codeRoot) || (subject.kind === "module" && !isWithin(path, root));
}

/** With a build, the files that a command line names are its products. */
function listCommandFiles({ subject, directory }: InputScope): readonly string[] {
  return subject.build === undefined ? listNamedFiles(subject.file, directory) : [];
}

function isGoFile(path: string): boolean {
  return path.endsWith(".go");
}
