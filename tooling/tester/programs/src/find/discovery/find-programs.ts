/** Finds the programs under a folder, and the user's commands that refer to them. Only reads files. */
import { existsSync, realpathSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { findCacheFolder } from "@gossip-glomers/host/build/build-cache";
import { isWithin, listProjectFiles } from "@gossip-glomers/host/files/project-files";
import { createSourceTree, readSource, type SourceTree } from "@gossip-glomers/host/files/source-tree";
import { listTrackedPaths } from "@gossip-glomers/host/files/tracked-files";
import { hasExecuteBit, listNames } from "@gossip-glomers/trace/file-system";
import {
  listCodeFiles,
  omitMaelstrom,
  selectLiveFiles,
  VENDOR_OR_TEST_FOLDERS,
} from "../../files/code-files.ts";
import { listGlomersPaths } from "../../files/glomers-paths.ts";
import type { Candidate } from "./candidate.ts";
import { findCargoPrograms } from "./cargo.ts";
import { mentionsProtocol } from "./code-traits.ts";
import { type CommandTarget, findCommandTargets } from "./command-targets.ts";
import { findGoPrograms } from "./go.ts";
import { findJavaPrograms } from "./java.ts";
import {
  listCommandFiles,
  listTaskNames,
  type MaelstromCommand,
  parseMaelstromCommands,
} from "./maelstrom-commands.ts";
import { createExecutableCandidate, findExecutables, findScripts } from "./scripts.ts";
import { identifyTemplate, type Template } from "./template.ts";

/**
 * We skip this folder, because its files only look like programs. CMake stores compiler probes and `.ts`
 * timestamp files there.
 */
const CMAKE_FILES = /(^|\/)CMakeFiles\//;

export interface FolderContents {
  /**
   * Whether the folder contains anything that could be the user's program, even in an unrecognised language.
   */
  readonly hasCode: boolean;
  /** Whether any of that code speaks Maelstrom's protocol. */
  readonly hasNodeCode: boolean;
  /**
   * Whether the folder counts as a project. The home folder and its ancestors count only if `isCheckout`
   * holds.
   */
  readonly isProject: boolean;
  /** Whether the search has reached every folder. */
  readonly isComplete: boolean;
  readonly candidates: readonly Candidate[];
  /** The `glomers new` projects, keyed by their node's entry file. */
  readonly templates: ReadonlyMap<string, Template>;
  /** The user's Maelstrom commands. */
  readonly commands: readonly MaelstromCommand[];
  /** Pairs each entry of `commands` with the programs that it may run. */
  readonly targets: readonly CommandTarget[];
  /** The names of the user's scripts and rules, such as `test-3e`. */
  readonly taskNames: readonly string[];
}

export function findPrograms(folder: string, env: NodeJS.ProcessEnv = process.env): FolderContents {
  let isComplete = true;
  const files = omitMaelstrom(
    listCodeFiles(folder, () => {
      isComplete = false;
    }),
  );
  // Hide our bundled nodes, or we might test our correct solution instead of the user's broken one.
  const ourPaths = listGlomersPaths(folder, files);
  const userFiles = files.filter((path) => !ourPaths.some((ours) => isWithin(path, ours)));
  const contents = readContents(folder, userFiles, env, isComplete);
  // Keep our bundled nodes if the user's Maelstrom commands run any of them, because the user may have edited
  // that node.
  const bins = contents.commands.map(({ file, bin }) => join(dirname(file), bin));
  const namesOurs = bins.some((bin) => ourPaths.some((ours) => bin.includes(ours)));
  return namesOurs ? readContents(folder, files, env, isComplete) : contents;
}

function readContents(
  folder: string,
  files: readonly string[],
  env: NodeJS.ProcessEnv,
  isComplete: boolean,
): FolderContents {
  const tree = createSourceTree(folder, selectLiveFiles(files));
  const listed = findCandidates(tree, env);

  // Include `tests` folders here, because test scripts refer to the nodes.
  const ownFiles = files.filter((path) => !/(^|\/)(vendor|third_party|deps)\//.test(path));
  const commandFiles = listCommandFiles(
    { ...tree, files: ownFiles },
    listNames(join(folder, ".github", "workflows")),
  );
  const commands = commandFiles.flatMap((file) => parseMaelstromCommands(file, readSource(tree, file)));
  let taskNames: readonly string[] | undefined;
  const found = [...listed, ...findIgnoredExecutables(commands, listed, tree)];
  const targets = commands.flatMap((command) => findCommandTargets(command, found, tree));
  // A Makefile target replaces an old executable with the same path.
  const byEntry = new Map(
    [...found, ...targets.map(({ candidate }) => candidate)].map((candidate) => [candidate.entry, candidate]),
  );
  return {
    get hasCode() {
      return tree.sources.length + tree.executables.length > 0 || containsCode(folder);
    },
    get hasNodeCode() {
      return (
        found.some(({ isNode }) => isNode) ||
        tree.sources.some((path) => mentionsProtocol(readSource(tree, path)))
      );
    },
    isProject: !containsHome(folder, env) || isCheckout(tree, found),
    isComplete,
    candidates: [...byEntry.values()],
    templates: indexTemplates(folder, found),
    commands,
    targets,
    get taskNames() {
      taskNames ??= commandFiles.flatMap((file) => listTaskNames(file, readSource(tree, file)));
      return taskNames;
    },
  };
}

export function findCandidates(tree: SourceTree, env: NodeJS.ProcessEnv = process.env): readonly Candidate[] {
  return [
    ...findGoPrograms(tree, findCacheFolder("programs", env)),
    ...findCargoPrograms(tree),
    ...findScripts(tree),
    ...findJavaPrograms(tree),
    ...findExecutables(tree),
  ].filter(({ entry }) => !CMAKE_FILES.test(entry) && isInside(tree, entry));
}

/**
 * Finds executables that the user's commands mention but that the file scan missed. The scan respects
 * `.gitignore`, and most users ignore their build output.
 */
function findIgnoredExecutables(
  commands: readonly MaelstromCommand[],
  listed: readonly Candidate[],
  tree: SourceTree,
): readonly Candidate[] {
  const paths = new Set(
    commands.flatMap(({ file, bin }) => {
      // The variable in `$PWD/bin/echo` most likely stands for the project.
      const path = bin.replace(/^\$[^/]*\//, "");
      return [join(dirname(file), path), join(".", path)];
    }),
  );
  const known = new Set([...tree.sources, ...listed.map(({ entry }) => entry)]);
  const executables = [...paths].filter(
    (path) => !known.has(path) && hasExecuteBit(join(tree.root, path)) && isInside(tree, path),
  );
  return executables.map(createExecutableCandidate);
}

function containsHome(folder: string, env: NodeJS.ProcessEnv): boolean {
  const resolveLinks = (path: string): string => (existsSync(path) ? realpathSync(path) : path);
  return isWithin(resolveLinks(env.HOME || homedir()), resolveLinks(folder));
}

/**
 * Whether a home folder is a Git checkout of a project. It must contain a manifest or a tracked node, so that
 * a dotfiles repository does not count.
 */
function isCheckout({ root, manifests }: SourceTree, candidates: readonly Candidate[]): boolean {
  if (!existsSync(join(root, ".git"))) return false;
  if (manifests.some((path) => dirname(path) === ".")) return true;
  const tracked = listTrackedPaths(root, root);
  return candidates.some(({ entry, isNode }) => isNode && tracked.has(join(root, entry)));
}

/** Also counts the user's ignored and archived code. */
function containsCode(root: string): boolean {
  const files = omitMaelstrom(listProjectFiles(root, { withIgnored: true }));
  const { sources, executables } = createSourceTree(
    root,
    files.filter((path) => !VENDOR_OR_TEST_FOLDERS.test(path)),
  );
  return sources.length + executables.length > 0;
}

function indexTemplates(root: string, candidates: readonly Candidate[]): ReadonlyMap<string, Template> {
  const templates = new Map<string, Template>();
  for (const { entry } of candidates) {
    const template = identifyTemplate(root, entry);
    if (template !== null) templates.set(entry, template);
  }
  return templates;
}

/**
 * Guards against links and manifests that point outside the folder. Such files must never run automatically.
 */
function isInside({ root }: SourceTree, entry: string): boolean {
  const path = join(root, entry);
  return existsSync(path) && isWithin(realpathSync(path), realpathSync(root));
}
