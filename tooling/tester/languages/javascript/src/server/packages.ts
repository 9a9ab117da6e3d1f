/**
 * Uses Node.js to load the modules that are missing from a server's build: packages, and imports with
 * computed specifiers. With real modules, an importer is in the copy of the user's folder, so Node.js loads the
 * user's other files from there too. The build contains original paths, so lookups convert the importer.
 */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { restorePaths, toCopyUrl } from "@gossip-glomers/host/worker/current-copy";
import { resolveWithLoaders } from "../build/node-loaders.ts";
import { type Packages, toEsExports } from "../run/module-loader.ts";
import { describeMissingExport, type PackageImport } from "./program.ts";

/**
 * Imports the packages before the run starts. Otherwise virtual time would advance while a node waited for
 * the real disk.
 */
export async function importPackages(imports: readonly PackageImport[]): Promise<Packages> {
  const imported = new Map<string, object>();
  for (const { importer, specifier, url: original, names } of imports) {
    // An import with a query, such as `./a.js?v=1`, is not compiled, so Node.js loads it from the copy.
    const url = original.includes("?") ? toCopyUrl(original) : original;
    const namespace = names === null ? await import(url).catch(() => null) : await import(url);
    if (namespace === null) continue;
    const missing = names?.find((name) => !(name in namespace));
    if (missing !== undefined) throw new SyntaxError(describeMissingExport(specifier, missing));
    imported.set(`${importer} ${specifier}`, toEsExports(namespace));
  }

  const findImported = (importer: string, specifier: string) =>
    imported.get(`${restorePaths(importer)} ${specifier}`);
  return {
    createRequire,
    resolve: (importer, specifier) => resolve(importer, followAlias(importer, specifier)),
    followAlias,
    getImported(importer, specifier) {
      const exports = findImported(importer, specifier);
      if (exports === undefined)
        throw new Error(`Cannot find package '${specifier}' imported from ${restorePaths(importer)}`);
      return exports;
    },
    importDynamically: async (importer, specifier) =>
      findImported(importer, specifier) ?? import(resolve(importer, specifier)),
  };

  function followAlias(importer: string, specifier: string): string {
    try {
      resolve(importer, specifier);
      return specifier;
    } catch {
      return resolveWithLoaders(importer, specifier, "import")?.href ?? specifier;
    }
  }

  /** @throws if the specifier names a package that is not installed */
  function resolve(importer: string, specifier: string): string {
    if (/^[./]/.test(specifier) || URL.canParse(specifier))
      return new URL(specifier, pathToFileURL(importer)).href;
    const original = restorePaths(importer);
    const known = imports.find((each) => each.importer === original && each.specifier === specifier);
    return known?.url ?? pathToFileURL(createRequire(importer).resolve(specifier)).href;
  }
}
