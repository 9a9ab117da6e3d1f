/**
 * The hash methods that earlier releases used for a program's code. To check a stored pass, we rehash the
 * code with the original method.
 *
 * Do not change this file's behaviour: selecting different files would mark those passes as outdated. This
 * code runs only for passes from earlier releases.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { isGoProgram, listGoWatchPaths } from "@gossip-glomers/guests/node";
import { isCommandLine, listNamedFiles } from "../command-line.ts";
import { listCodeFiles, selectLiveFiles } from "../files/code-files.ts";
import { listEntries, listProjectFiles, MAX_FOLDERS } from "../files/project-files.ts";
import { createSourceTree } from "../files/source-tree.ts";
import { findCandidates } from "../find/discovery/find-programs.ts";
import { findCodeRoot, type InputScope, runsCommand } from "./scope.ts";

interface DigestMethod {
  readonly listFiles: (folder: string) => readonly string[];
  /**
   * Selects the files in which we look for other programs. We exclude those programs' entry files from the
   * hash.
   */
  readonly selectSearched: (files: readonly string[]) => readonly string[];
  /** Whether to hash a script's folder in addition to its package folder. */
  readonly listsScriptFolder: boolean;
}

/** Keyed by the method name stored with a pass, newest first. */
const METHODS: Readonly<Record<string, DigestMethod>> = {
  "code-files": { listFiles: listCodeFiles, selectSearched: selectLiveFiles, listsScriptFolder: true },
  gitignore: { listFiles: listProjectFiles, selectSearched: selectLiveFiles, listsScriptFolder: true },
  "folder-names": {
    listFiles: listByFolderNames,
    selectSearched: (files) => files,
    listsScriptFolder: false,
  },
};

const SKIPPED_FOLDERS =
  /^(node_modules|vendor|venv|__pycache__|deps|target|dist|dist-newstyle|_?build|out|obj|zig-out|store|tests?|__tests__|testdata)$/;

/** Returns the program's digest under each older method, keyed by method name. */
export async function computeOlderDigests(scope: InputScope): Promise<ReadonlyMap<string, string>> {
  const root = await findCodeRoot(scope.subject, scope.path, scope.directory);
  const dependencies = await listDependencies(scope);
  const digests = new Map<string, string>();
  for (const [name, method] of Object.entries(METHODS)) {
    digests.set(name, digestFiles(listProgramFiles({ ...scope, root }, dependencies, method)));
  }
  return digests;
}

/**
 * Lists extra folders to hash: a Go program's local modules, or a script's own folder. The script's folder is
 * listed explicitly because `.gitignore` may exclude it.
 */
async function listDependencies({ subject, directory, path }: InputScope): Promise<readonly string[]> {
  const named = resolve(directory, subject.file);
  if (runsCommand(subject, directory) || !existsSync(named)) return [];
  return subject.kind === "module" && isGoProgram(named) ? listGoWatchPaths(named) : [dirname(path)];
}

/**
 * Lists the files to hash, excluding other programs' entry files. For a prebuilt executable, lists only that
 * file.
 */
function listProgramFiles(
  { subject, directory, path, root }: InputScope,
  dependencies: readonly string[],
  method: DigestMethod,
): readonly string[] {
  if (!statSync(root).isDirectory()) return [root];
  const isGo = existsSync(path) && isGoProgram(path);
  const isPrebuiltCommand = subject.build === undefined && isCommandLine(subject, directory);
  const files = new Set(isPrebuiltCommand ? listNamedFiles(subject.file, directory) : []);
  for (const folder of new Set([root, ...(isGo || method.listsScriptFolder ? dependencies : [])])) {
    const { sources, manifests } = createSourceTree(folder, method.listFiles(folder));
    for (const file of [...sources, ...manifests]) files.add(join(folder, file));
  }
  if (subject.build === undefined && statSync(path).isFile()) files.add(path);

  const candidates = findCandidates(createSourceTree(root, method.selectSearched(method.listFiles(root))));
  const own = candidates.find(
    ({ entry, launch: { start } }) =>
      start.file === subject.file || [join(root, entry), resolve(root, start.file)].includes(path),
  );
  // Exclude other programs' files only if we know which candidate is the program under test. Otherwise we
  // might exclude its own source.
  for (const other of own === undefined ? [] : candidates) {
    if (other === own || !other.isNode) continue;
    const entry = join(root, other.entry);
    const isGoPackage = entry.endsWith(".go") && other.launch.start.file !== other.entry;
    for (const file of files) {
      const isInPackage = isGoPackage && file.endsWith(".go") && dirname(file) === dirname(entry);
      if (file === entry || isInPackage) files.delete(file);
    }
  }
  return [...files].sort();
}

function listByFolderNames(root: string): readonly string[] {
  const files: string[] = [];
  const folders = [""];
  // The iterator also visits the folders that the loop appends.
  for (const folder of folders) {
    for (const entry of listEntries(join(root, folder))) {
      const path = join(folder, entry.name);
      const isDemo = entry.name === "demo" && existsSync(join(root, path, "ruby/echo.rb"));
      if (entry.name.startsWith(".") || isDemo) continue;
      if (!entry.isDirectory()) files.push(path);
      else if (!SKIPPED_FOLDERS.test(entry.name) && folders.length < MAX_FOLDERS) folders.push(path);
    }
  }
  return files;
}

function digestFiles(paths: readonly string[]): string {
  const hash = createHash("sha256");
  for (const path of paths) {
    const content = readIfPresent(path);
    hash.update(`${basename(path)}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex");
}

/** Treats an unreadable file as empty, because an editor may be replacing it. */
function readIfPresent(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch {
    return new Uint8Array();
  }
}
