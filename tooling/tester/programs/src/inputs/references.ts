/** Resolves the paths and imports in one file of a program to places on the disk. */
import { basename, dirname, extname, join } from "node:path";
import { findRepository, isWithin } from "@gossip-glomers/host/files/project-files";
import { listConfigFiles } from "@gossip-glomers/javascript/compile/tsconfig";
import { listAncestors, statIfPresent } from "@gossip-glomers/trace/file-system";
import type { DiskCache } from "./disk-cache.ts";
import { JAVASCRIPT, NOTES, PACKAGE_MANIFESTS, SETTINGS, TOOL_FOLDERS } from "./file-kinds.ts";
import { findModuleFiles, resolveAliases } from "./javascript-imports.ts";
import { type InputScope, isInProject } from "./scope.ts";

export interface Reference {
  /**
   * What `path` points to: a path named in the code (`named`), a whole folder of inputs (`project`), an
   * installed package's manifest (`version`), or a compiler config (`tsconfig`).
   */
  readonly kind: "named" | "project" | "version" | "tsconfig";
  readonly path: string;
}

export function* findReferences(file: string, scope: InputScope, disk: DiskCache): Iterable<Reference> {
  const { directory, root, subject } = scope;
  const { paths, reachesUp } = disk.readMentions(file);
  if (reachesUp && subject.kind === "bin") yield { kind: "project", path: findRepository(root) ?? root };

  // Resolve links first, because imports are relative to the real file.
  const ancestors = listAncestors(dirname(disk.resolveLinks(file)));
  const bases = ancestors.filter((folder, index) => index === 0 || isWithin(folder, root));
  if (subject.kind === "bin") bases.push(directory);
  const packageFolders = listPackageFolders(file, ancestors, disk);
  for (const mention of paths) {
    for (const base of bases) {
      const path = disk.resolveMention(base, mention);
      if (path === null) continue;
      if (SETTINGS.test(basename(file)) && isLocalPackage(path, disk)) yield { kind: "project", path };
      if (!mayBeRead(path, mention, file, scope)) continue;
      yield { kind: "named", path };
      if (!/^\.\.?\/.*\w/.test(mention)) continue;
      for (const moduleFile of findModuleFiles(path, disk)) yield { kind: "named", path: moduleFile };
    }
    if (/^[@\w]/.test(mention)) yield* findPackage(mention, packageFolders, disk);
  }
}

/**
 * Finds a file's `tsconfig.json`, the configs that it extends, and the files imported through its path
 * aliases.
 */
export function* findCompilerReferences(
  file: string,
  scope: InputScope,
  disk: DiskCache,
): Iterable<Reference> {
  if (!JAVASCRIPT.test(file)) return;
  for (const path of listConfigFiles(disk.resolveLinks(file), disk.tsconfigs))
    yield { kind: "tsconfig", path };
  for (const path of resolveAliases(file, scope.path, disk)) yield { kind: "named", path };
}

function isLocalPackage(path: string, disk: DiskCache): boolean {
  if (!statIfPresent(path)?.isDirectory() || TOOL_FOLDERS.test(path)) return false;
  return [...disk.listNames(path)].some((name) => PACKAGE_MANIFESTS.test(name));
}

/**
 * Whether a path found in the source could be the program's input data. For example, true for /etc/node.json,
 * but false for /tmp and /usr/bin/env.
 */
function mayBeRead(path: string, mention: string, file: string, scope: InputScope): boolean {
  const isSystemPath = mention.startsWith("/") && !isInProject(path, scope);
  if (statIfPresent(path)?.isDirectory())
    return !isSystemPath && !isWithin(file, path) && isInProject(file, scope);
  return !isSystemPath || (extname(path) !== "" && !NOTES.test(path));
}

/**
 * Yields a package's manifest and folder. Resolves symlinks, because a workspace links its local packages
 * into `node_modules`.
 */
function* findPackage(specifier: string, folders: readonly string[], disk: DiskCache): Iterable<Reference> {
  const name = /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier;
  for (const folder of folders) {
    const link = disk.resolveMention(folder, name);
    if (link === null) continue;
    yield { kind: "version", path: join(link, "package.json") };
    yield { kind: "named", path: disk.resolveLinks(link) };
    return;
  }
}

/** Returns the folders in which a JavaScript file's imports find their packages, the nearest first. */
function listPackageFolders(file: string, ancestors: readonly string[], disk: DiskCache): readonly string[] {
  if (!JAVASCRIPT.test(file)) return [];
  const folders = ancestors.map((ancestor) => join(ancestor, "node_modules"));
  return folders.filter((folder) => disk.listNames(folder).size > 0);
}
