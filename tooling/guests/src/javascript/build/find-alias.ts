/** Finds an import that only a `tsconfig.json` resolves. `tsc` leaves it as it is written, and Node reads no such file. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { isInstalled } from "../compile/file-kinds.ts";
import type { JavaScriptProgram } from "../run/program.ts";
import { findFolderWith, findProgramFolder } from "./program-folder.ts";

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
      // The resolver is slow to load, and most programs import only by paths.
      const { searchWithoutAliases } = await import("./node-resolver.ts");
      if (searchWithoutAliases(importer, specifier) === null) return { file: userPath, specifier };
    }
  }
  return null;
}

/**
 * Whether Node resolves the specifier by a package.json: by the importer's own `imports` or `exports`, or by that of a
 * package of its workspace. Those lead to the output of `tsc`, which need not exist yet.
 */
function isLeftToManifest(importer: string, specifier: string): boolean {
  const { name, imports, exports } = readManifest(findProgramFolder(importer));
  if (specifier.startsWith("#")) return imports !== undefined;
  const [packageName = ""] = PACKAGE_NAME.exec(specifier) ?? [];
  if (packageName === name && exports !== undefined) return true;
  return findFolderWith(join("node_modules", packageName, "package.json"), importer) !== null;
}

function readManifest(folder: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(readFileSync(join(folder, "package.json"), "utf8")));
  } catch {
    return {};
  }
}
