/**
 * Guesses whether a bundler or loader may transform a JavaScript program before Node runs it. We keep no list
 * of such tools, so anything that could invoke one counts.
 */
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { createSourceTree, listParentFolders, readSource } from "@gossip-glomers/host/files/source-tree";
import type { CompilerOutput } from "../compile/tsconfig.ts";
import { mayNameTool, readTools } from "../package-manifest.ts";

const BUILD_FILES =
  /^((GNU)?makefile|justfile|Dockerfile|Taskfile\..*|[jt]sconfig\.json|.*\.(sh|bash|mk|nix))$/i;

/** A tool's settings, a script that calls a tool, or a folder of scripts. */
const TOOL_FILES = /^(.*\.config\.[cm]?[jt]s|(.*build|bundle)\.[cm]?[jt]s|scripts|bin)$/;

/** Packages and commands that are known not to bundle or load a program. We assume that all others might. */
const HARMLESS_TOOL =
  /^(tsc|typescript|glomers|maelstrom|vitest|jest|eslint|oxlint|prettier|biome|rimraf|@(types|biomejs|eslint|typescript(-eslint)?)\/.*|typescript-eslint|chmod|rm|cp|mkdir|echo|exit)$/;

/**
 * Matches packages that may be path alias loaders. We treat all other imported packages as plain libraries.
 */
const ALIAS_LOADER = /alias|paths/;

/**
 * Matches commands that only run another package script or plain Node. Node flags must not affect module
 * loading.
 */
const HARMLESS_COMMAND =
  /^((npm|pnpm|yarn) (run \S+|test|start|build)|node( --(test|watch|no-warnings|enable-source-maps|experimental-strip-types))*( [^-\s].*)?)$/;

/** @param directory - the working directory. Files in its parent folders belong to other projects. */
export function mayHaveBuildTool(entry: string, directory: string): boolean {
  if (readManifests(entry).some(mayNameTool)) return true;
  return listOwnFolders(entry, directory).some((folder) => hasToolFile(folder, listNames(folder, entry)));
}

/**
 * Whether any enclosing package.json lists a dependency or script that may bundle or load the program.
 *
 * @param specifiers - all of the program's import specifiers
 */
export function listsToolOtherThanTsc(entry: string, specifiers: readonly string[]): boolean {
  const isLibrary = (name: string): boolean =>
    !ALIAS_LOADER.test(name) && specifiers.some((specifier) => `${specifier}/`.startsWith(`${name}/`));
  const isHarmless = (name: string): boolean => HARMLESS_TOOL.test(name) || isLibrary(name);
  return readManifests(entry)
    .map(readTools)
    .some(({ packages, scripts }) => !packages.every(isHarmless) || !scripts.every(isHarmlessScript));
}

/**
 * Whether the program is built by `tsc` alone, with no project file that could invoke another tool. The
 * caller must already have checked package.json for other tools.
 *
 * @param build - the user's build command
 */
export function isBuiltOnlyByTsc(
  entry: string,
  directory: string,
  output: CompilerOutput,
  build?: string,
): boolean {
  if (output === "none" || (build !== undefined && !isHarmlessScript(build))) return false;
  const scripts = [build ?? "", ...readManifests(entry).flatMap((text) => readTools(text).scripts)];
  const runsTsc = scripts.some((script) => /\btsc\b/.test(script) && !script.includes("--noEmit"));
  if (!runsTsc && output !== "in a folder") return false;
  const mayNameOtherTool = (name: string): boolean =>
    name !== "tsconfig.json" && !HARMLESS_TOOL.test(name.replace(/\.config\..*/, ""));
  return !listOwnFolders(entry, directory).some((folder) =>
    hasToolFile(folder, listNames(folder, entry).filter(mayNameOtherTool)),
  );
}

function isHarmlessScript(script: string): boolean {
  return script.split(/[&|;]+/).every((text) => {
    const command = text.trim().replace(/^npx /, "");
    const [name = ""] = command.split(" ");
    return HARMLESS_COMMAND.test(command) || HARMLESS_TOOL.test(basename(name));
  });
}

/**
 * Returns the text of the package.json in each folder above the program, nearest first, or "" if there is
 * none.
 */
function readManifests(entry: string): readonly string[] {
  return listParentFolders(entry).map((root) => readSource({ root }, "package.json"));
}

/**
 * Lists the folders whose files belong to the project: the working directory, the program's folder, and each
 * folder above the program that has a package.json or is inside the working directory.
 */
function listOwnFolders(entry: string, directory: string): readonly string[] {
  const manifests = readManifests(entry);
  const isInDirectory = (folder: string): boolean => join(folder, "/").startsWith(join(directory, "/"));
  const ownFolders = listParentFolders(entry).filter(
    (folder, index) => index === 0 || manifests[index] !== "" || isInDirectory(folder),
  );
  return [directory, ...ownFolders];
}

/** Lists a folder's entries, except the program itself or the subfolder that contains it. */
function listNames(folder: string, entry: string): readonly string[] {
  return readdirSync(folder).filter((name) => !join(entry, "/").startsWith(join(folder, name, "/")));
}

function hasToolFile(folder: string, names: readonly string[]): boolean {
  if (names.some((name) => BUILD_FILES.test(name) || TOOL_FILES.test(name))) return true;
  // Any executable may invoke a tool. Maelstrom requires an executable, so users often write a wrapper script
  // that adds a loader.
  return createSourceTree(folder, names).executables.length > 0;
}
