/**
 * Follows a Go program's imports into other local modules. `go.work` is not enough, because it also lists
 * unused modules.
 */
import { dirname, join, relative } from "node:path";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { findFolderWith } from "@gossip-glomers/host/files/read-sources";
import { readSource } from "@gossip-glomers/host/files/source-tree";
import type { DiskCache } from "./disk-cache.ts";

/**
 * Returns the folders of the outside packages that a module imports, directly or transitively.
 *
 * @param files - the absolute paths of all files that the module could import
 */
export function listImportedPackages(
  root: string,
  files: readonly string[],
  disk: DiskCache,
): readonly string[] {
  const goFiles = files.filter((file) => file.endsWith(".go"));
  const importers = goFiles.filter((file) => isWithin(file, root));
  const folders = new Set(goFiles.filter((file) => !isWithin(file, root)).map((file) => dirname(file)));
  const unimported = new Map([...folders].map((folder) => [folder, findImportPath(folder)]));
  // The iterator also visits the files that the loop appends.
  for (const importer of importers) {
    for (const [folder, importPath] of unimported) {
      if (!disk.readMentions(importer).paths.has(importPath)) continue;
      unimported.delete(folder);
      importers.push(...goFiles.filter((file) => dirname(file) === folder));
    }
  }
  return [...folders].filter((folder) => !unimported.has(folder));
}

function findImportPath(folder: string): string {
  const root = findFolderWith("go.mod", join(folder, "main.go")) ?? folder;
  const [, name = ""] = /^\s*module\s+"?([^\s"]+)/m.exec(readSource({ root }, "go.mod")) ?? [];
  return join(name, relative(root, folder));
}
