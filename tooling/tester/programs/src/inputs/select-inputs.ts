/**
 * Narrows a program's inputs to its own code and data. The full input list is deliberately broad. With that
 * list, editing a neighbouring program would invalidate this program's stored pass.
 */
import { dirname } from "node:path";
import { isGoProgram } from "@gossip-glomers/go/build/target";
import { listNamedFiles } from "@gossip-glomers/host/build/command-line";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { createSourceTree, isManifest, isSource } from "@gossip-glomers/host/files/source-tree";
import { statIfPresent } from "@gossip-glomers/trace/file-system";
import type { DiskCache } from "./disk-cache.ts";
import { BY_PRODUCTS, getStem, isFolderModule } from "./file-kinds.ts";
import { listImportedPackages } from "./go-imports.ts";
import type { Inputs } from "./list-inputs.ts";
import { type InputScope, runsCommand } from "./scope.ts";

const IMPORT_KEYWORD = /\b(import|require|require_relative|include|use|mod|load|source)\b/;

/**
 * Limits how many data files we poll for changes. A script's folder may be the user's entire home directory.
 */
export const MAX_DATA_FILES = 1_000;

/** All paths are absolute. */
export interface OwnInputs {
  /** The sources and manifests. Without a build command, this also includes the executable. */
  readonly code: readonly string[];
  /** The sources of other nodes in the same folders. */
  readonly neighbours: readonly string[];
  /**
   * Lists the data files. Normally these are all non-code files, except Git-ignored ones. A build or a
   * command line may generate files, so in that case we list only the files named in the command.
   */
  listData(): readonly string[];
  /** A new file in one of these folders would also be an input. Empty for a compiled executable. */
  readonly folders: readonly string[];
  /** The folders that would be in `folders`, if they were small enough. */
  readonly largeFolders: readonly string[];
}

export function selectOwnInputs(inputs: Inputs, scope: InputScope, disk: DiskCache): OwnInputs {
  const { subject, directory, path, root, codeRoot, store } = scope;
  const isCommand = runsCommand(subject, directory);
  const isGo = subject.kind === "module" && statIfPresent(path) !== undefined && isGoProgram(path);
  const outsideFolders = inputs.folders.filter((folder) => !isWithin(folder, root));
  // Include folders outside the project only for `--module`, because its build follows the imports. For
  // `--bin`, we can only guess that the program uses those folders.
  let dependencies = subject.kind === "module" ? outsideFolders : [];
  if (isGo) dependencies = [...listImportedPackages(root, inputs.files, disk)];

  function isOwnCode(file: string): boolean {
    if (!isSource(file) && !isManifest(file)) return false;
    if (!isWithin(file, root)) return isGo ? dependencies.includes(dirname(file)) : subject.kind === "module";
    // Skip Git-ignored sources if the program has a build or a command line. That command may regenerate them
    // with a new timestamp.
    return isWithin(file, codeRoot) && (!isCommand || disk.listUnignored(root).has(file));
  }
  const sources = [...new Set([...inputs.files, ...inputs.otherEntries])].filter(isOwnCode);
  const neighbours = selectNeighbours(sources, inputs, path, disk);
  const code = new Set(sources.filter((file) => !neighbours.includes(file)));

  // With a build, files on the command line are build output, not inputs.
  const commandFiles =
    isCommand && subject.build === undefined ? listNamedFiles(subject.file, directory) : [];
  const named = createSourceTree("/", commandFiles);
  for (const file of [...named.sources, ...named.executables]) code.add(file);
  if (!isCommand && statIfPresent(path)?.isDirectory() !== true) code.add(path);

  const folders = inputs.folders.includes(codeRoot) ? [codeRoot, ...dependencies] : dependencies;
  const isData = (file: string): boolean =>
    !code.has(file) && !neighbours.includes(file) && !isWithin(file, store) && !BY_PRODUCTS.test(file);
  function listData(): readonly string[] {
    const workspaceFiles = isGo ? inputs.files.filter((file) => file.endsWith("/go.work")) : [];
    const others = isCommand ? commandFiles : folders.flatMap((folder) => [...disk.listUnignored(folder)]);
    // A large project is missing from `folders`, so take the files that its code names.
    const namedData =
      isCommand || inputs.isComplete ? [] : inputs.namedFiles.filter((file) => isWithin(file, codeRoot));
    return [...workspaceFiles, ...inputs.compilerFiles, ...namedData, ...others]
      .filter(isData)
      .slice(0, MAX_DATA_FILES);
  }
  const largeFolders = inputs.largeFolders.filter(
    (folder) => folder === codeRoot || (subject.kind === "module" && !isGo && !isWithin(folder, root)),
  );
  return { code: [...code], neighbours, listData, folders, largeFolders };
}

/**
 * Returns the sources that belong to other nodes. These are the nodes' entry files and Go packages. An entry
 * file does not count if this program imports it.
 */
function selectNeighbours(
  sources: readonly string[],
  inputs: Inputs,
  path: string,
  disk: DiskCache,
): readonly string[] {
  const goPackages = new Set(inputs.otherEntries.filter(isGoFile).map((entry) => dirname(entry)));
  // Never treat the program's own folder as another node's package. If several Go programs share a folder,
  // each consists of a single file.
  goPackages.delete(isGoFile(path) ? dirname(path) : path);
  const otherEntries = new Set(inputs.otherEntries);
  const files = new Set(inputs.files);
  const reached = sources.filter((file) => files.has(file));
  const isImported = (entry: string): boolean =>
    files.has(entry) && reached.some((file) => file !== entry && hasImportOf(file, entry, disk));
  return sources.filter((file) => {
    if (isGoFile(file) && goPackages.has(dirname(file))) return true;
    return otherEntries.has(file) && !isImported(file);
  });
}

/**
 * Whether `importer` has an import line that names `entry`. This is stricter than `listInputs`, where any
 * mention of the name counts. Many nodes contain a word like `echo` without importing that file.
 */
function hasImportOf(importer: string, entry: string, disk: DiskCache): boolean {
  if (isFolderModule(entry)) return true;
  const stem = getStem(entry);
  const text = disk.readText(importer);
  if (!text.includes(stem)) return false;
  return text.split(/[\r\n]/).some((line) => line.includes(stem) && IMPORT_KEYWORD.test(line));
}

function isGoFile(path: string): boolean {
  return path.endsWith(".go");
}
