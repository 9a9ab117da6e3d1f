/**
 * Selects a program's own code and data from its inputs. The full list deliberately includes too much, but
 * editing a neighbouring program should not mark a pass as outdated.
 */
import { dirname } from "node:path";
import { isGoProgram } from "@gossip-glomers/guests/node";
import { listNamedFiles } from "../command-line.ts";
import { isWithin } from "../files/project-files.ts";
import { createSourceTree, isManifest, isSource } from "../files/source-tree.ts";
import { statIfPresent } from "../files/stat.ts";
import type { DiskCache } from "./disk-cache.ts";
import { getStem, isFolderModule } from "./file-kinds.ts";
import { listImportedPackages } from "./go-imports.ts";
import type { Inputs } from "./list-inputs.ts";
import { type InputScope, runsCommand } from "./scope.ts";

/** Logs and backups change without an edit. */
const BY_PRODUCTS = /(\.log|~)$/;

const IMPORT_KEYWORD = /\b(import|require|require_relative|include|use|mod|load|source)\b/;

/** Bounds the polling, because a script may be in the user's home directory. */
const MAX_DATA_FILES = 1_000;

/** All paths are absolute. */
export interface OwnInputs {
  /** The sources and manifests, and the executable if it has no build. */
  readonly code: readonly string[];
  /** The sources of other nodes in the same folders. */
  readonly neighbours: readonly string[];
  /**
   * Lists the data files, which are the non-code files that Git does not ignore. A build or command line may
   * write such files itself, so in that case only the files named in the command are listed.
   */
  listData(): readonly string[];
  /** The folders in which a new file would count too. A compiled executable has none. */
  readonly folders: readonly string[];
}

export function selectOwnInputs(inputs: Inputs, scope: InputScope, disk: DiskCache): OwnInputs {
  const { subject, directory, path, root, codeRoot, store } = scope;
  const isCommand = runsCommand(subject, directory);
  const isGo = subject.kind === "module" && statIfPresent(path) !== undefined && isGoProgram(path);
  const outsideFolders = inputs.folders.filter((folder) => !isWithin(folder, root));
  // Include outside folders only for a guest, whose build follows those imports. For a process, they are just
  // our guess.
  let dependencies = subject.kind === "module" ? outsideFolders : [];
  if (isGo) dependencies = [...listImportedPackages(root, inputs.files, disk)];

  function isOwnCode(file: string): boolean {
    if (!isSource(file) && !isManifest(file)) return false;
    if (!isWithin(file, root)) return isGo ? dependencies.includes(dirname(file)) : subject.kind === "module";
    // Skip ignored sources if a command runs, because it may generate them with a timestamp.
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
    return [...workspaceFiles, ...inputs.compilerFiles, ...others].filter(isData).slice(0, MAX_DATA_FILES);
  }
  return { code: [...code], neighbours, listData, folders };
}

/** Returns the entries of other nodes that no code imports, and the rest of their Go packages. */
function selectNeighbours(
  sources: readonly string[],
  inputs: Inputs,
  path: string,
  disk: DiskCache,
): readonly string[] {
  const goPackages = new Set(inputs.otherEntries.filter(isGoFile).map((entry) => dirname(entry)));
  // Never treat the program's own folder as another node's package. Go programs that share a folder are one
  // file each.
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
 * Whether `importer` has an import line that names `entry`. This is stricter than `listInputs`, which accepts
 * any mention of the name, although many nodes mention a word like `echo`.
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
