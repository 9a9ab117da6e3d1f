/**
 * Tells whether a bundler or a loader may stand between a JavaScript program and Node. It knows no tool by name, so
 * any place in which a project could name one counts.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { createSourceTree, readSource } from "../files/source-tree.ts";
import { listParentFolders } from "../find/discovery/candidate.ts";
import { mayNameTool } from "../find/package-manifest.ts";

const BUILD_FILES =
  /^((GNU)?makefile|justfile|Dockerfile|Taskfile\..*|[jt]sconfig\.json|.*\.(sh|bash|mk|nix))$/i;

/** A tool's settings, a script that calls a tool, or a folder of scripts. */
const TOOL_FILES = /^(.*\.config\.[cm]?[jt]s|(.*build|bundle)\.[cm]?[jt]s|scripts|bin)$/;

/** @param directory - the working directory. Files of the folders above it belong to other projects */
export function mayHaveBuildTool(entry: string, directory: string): boolean {
  const folders = listParentFolders(entry);
  const manifests = folders.map((root) => readSource({ root }, "package.json"));
  if (manifests.some(mayNameTool)) return true;
  const ownFolders = folders.filter(
    (folder, index) =>
      index === 0 || manifests[index] !== "" || join(folder, "/").startsWith(join(directory, "/")),
  );
  return [directory, ...ownFolders].some((folder) => hasToolFile(folder, entry));
}

function hasToolFile(folder: string, entry: string): boolean {
  const names = readdirSync(folder).filter((name) => !join(entry, "/").startsWith(join(folder, name, "/")));
  if (names.some((name) => BUILD_FILES.test(name) || TOOL_FILES.test(name))) return true;
  // Maelstrom takes only an executable, so a script often starts the program with a loader.
  return createSourceTree(folder, names).executables.length > 0;
}
