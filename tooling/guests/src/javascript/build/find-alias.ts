/** Finds an import that only a `tsconfig.json` resolves. `tsc` leaves it as it is written, and Node reads no such file. */
import { resolve } from "node:path";
import { isInstalled } from "../compile/file-kinds.ts";
import type { JavaScriptProgram } from "../run/program.ts";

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
      // The resolver is slow to load, and most programs import only by paths.
      const { searchWithoutAliases } = await import("./node-resolver.ts");
      if (searchWithoutAliases(resolve(directory, userPath), specifier) === null)
        return { file: userPath, specifier };
    }
  }
  return null;
}
