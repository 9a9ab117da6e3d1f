/**
 * Finds imports that resolve only through `tsconfig.json`. Such imports fail at run time, because `tsc` does
 * not rewrite them and Node ignores `tsconfig.json`.
 */

import { join, resolve } from "node:path";
import { findFolderWith } from "@gossip-glomers/host/files/read-sources";
import { isInstalled } from "../compile/file-kinds.ts";
import type { JavaScriptProgram } from "../run/program.ts";
import { readManifest } from "./program-folder.ts";

/** Matches the name of the package in a specifier, with its scope. */
const PACKAGE_NAME = /^(@[^/]+\/)?[^/]*/;

export interface AliasedImport {
  /** The importing file, as reports show it. */
  readonly file: string;
  readonly specifier: string;
}

export async function findAliasedImport(
  { modules }: JavaScriptProgram,
  directory: string,
): Promise<AliasedImport | null> {
  for (const { userPath, imports } of modules.filter(({ isDependency }) => !isDependency)) {
    for (const [specifier, index] of imports) {
      const target = resolve(directory, modules[index]?.userPath ?? "");
      if (/^(\.|\/|file:)/.test(specifier) || isInstalled(target)) continue;
      const importer = resolve(directory, userPath);
      if (isLeftToManifest(importer, specifier)) continue;
      // Import the resolver lazily, because it is slow to load and most programs import only by path.
      const { searchWithoutAliases } = await import("./node-resolver.ts");
      if (searchWithoutAliases(importer, specifier) === null) return { file: userPath, specifier };
    }
  }
  return null;
}

/**
 * Whether Node resolves the specifier through a package.json. This covers the importing package's `imports`
 * and `exports` fields, and workspace packages. We do not check the target file, because `tsc` may not have
 * emitted it yet.
 */
function isLeftToManifest(importer: string, specifier: string): boolean {
  const { name, imports, exports } = readManifest(importer);
  if (specifier.startsWith("#")) return imports !== undefined;
  const [packageName = ""] = PACKAGE_NAME.exec(specifier) ?? [];
  if (packageName === name && exports !== undefined) return true;
  return findFolderWith(join("node_modules", packageName, "package.json"), importer) !== null;
}
