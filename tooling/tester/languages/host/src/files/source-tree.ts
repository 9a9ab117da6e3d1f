/** Classifies a project's files as sources, manifests or executables. */

import { statSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { hasExecuteBit } from "@gossip-glomers/trace/file-system";
import { readProgramFile } from "./read-sources.ts";

const SOURCE_EXTENSIONS: ReadonlySet<string> = new Set(
  [
    "go rs py rb js mjs cjs jsx ts mts cts tsx java kt scala groovy clj cljs cljc bb c h cc cpp cxx hpp cs fs swift",
    "zig nim d v odin cr hs ml ex exs erl gleam lua pl php jl r dart rkt scm lisp sh bash",
    "vb fsx sc sml elm purs res hx pony roc mojo m mm pas adb f90 raku tcl fnl janet hy awk zsh fish ps1 lean",
  ].flatMap((line) => line.split(" ").map((extension) => `.${extension}`)),
);

const MANIFESTS =
  /^(go\.(mod|work)|Cargo\.toml|package\.json|pom\.xml|(build|settings)\.gradle(\.kts)?|Makefile|CMakeLists\.txt|.*\.(csproj|fsproj|cabal))$/;

const TOOLS = /^(maelstrom|gradlew|mvnw|.*-wrapper)(\.jar)?$/;

/** Larger files are generated, or are data. */
const MAX_SOURCE_BYTES = 2 ** 20;

export interface SourceTree {
  /** The absolute path. All others are relative to it. */
  readonly root: string;
  /** Every file of the project. */
  readonly files: readonly string[];
  /** Source files in any language. The nearest ones come first. */
  readonly sources: readonly string[];
  readonly manifests: readonly string[];
  /** Jars, and executable files without an extension. Each is a script or the result of a build. */
  readonly executables: readonly string[];
}

export function createSourceTree(root: string, files: readonly string[]): SourceTree {
  const sources: string[] = [];
  const manifests: string[] = [];
  const executables: string[] = [];
  for (const path of files) {
    if (isSource(path)) sources.push(path);
    else if (isManifest(path)) manifests.push(path);
    else if (isExecutable(join(root, path))) executables.push(path);
  }
  return { root, files, sources, manifests, executables };
}

export function isSource(path: string): boolean {
  return SOURCE_EXTENSIONS.has(extname(path));
}

export function isManifest(path: string): boolean {
  return MANIFESTS.test(basename(path));
}

function isExecutable(path: string): boolean {
  if (TOOLS.test(basename(path))) return false;
  return path.endsWith(".jar") || (extname(path) === "" && hasExecuteBit(path));
}

/** Returns "" if the path is not a readable file, or exceeds `MAX_SOURCE_BYTES`. */
export function readSource({ root }: Pick<SourceTree, "root">, path: string): string {
  try {
    const stats = statSync(join(root, path));
    return stats.isFile() && stats.size <= MAX_SOURCE_BYTES ? readProgramFile(join(root, path)) : "";
  } catch {
    return "";
  }
}

/** Lists the folders at and above a file, from the nearest to the root. */
export function listParentFolders(file: string): readonly string[] {
  const folders: string[] = [];
  for (let folder = file; folder !== dirname(folder);) {
    folder = dirname(folder);
    folders.push(folder);
  }
  return folders;
}

/** Lists the file's ancestor folders that contain the given manifest, nearest first. */
export function listProjectFolders(
  { manifests }: SourceTree,
  file: string,
  manifest: string,
): readonly string[] {
  return listParentFolders(file).filter((folder) => manifests.includes(join(folder, manifest)));
}
