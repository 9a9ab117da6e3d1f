/**
 * Uses Node.js to load a server's packages, which we do not compile. With real modules, an importer is in the copy of
 * the user's folder. The build contains original paths, so lookups convert the importer.
 */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { isPath } from "../build/compile-errors.ts";
import { importSync, resolveWithLoaders } from "../build/node-loaders.ts";
import { type Packages, toEsExports } from "../run/module-loader.ts";
import { describeMissingExport, type PackageImport } from "./program.ts";

/**
 * Imports the packages before the run starts. Otherwise virtual time would advance while a node waited for
 * the real disk.
 */
export async function importPackages(imports: readonly PackageImport[]): Promise<Packages> {
  const imported = new Map<string, object>();
  for (const { importer, specifier, url, names } of imports) {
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
    load,
    getImported(importer, specifier) {
      // In an import cycle, a module's imports may be bound before the loader has reached them.
      void load(importer, specifier);
      return findImported(importer, specifier) ?? {};
    },
    importDynamically: async (importer, specifier) =>
      findImported(importer, specifier) ?? import(resolve(importer, followAlias(importer, specifier))),
  };

  /** Only a module that was compiled after the build can import something new. */
  function load(importer: string, specifier: string): Promise<void> | undefined {
    if (findImported(importer, specifier) !== undefined) return undefined;
    const url = resolveWithLoaders(importer, specifier, "import")?.href;
    if (url === undefined) throw createNotFoundError(restorePaths(importer), specifier);
    const save = (namespace: object): void =>
      void imported.set(`${restorePaths(importer)} ${specifier}`, toEsExports(namespace));
    const namespace = importSync(url);
    if (namespace === null) return import(url).then(save);
    save(namespace);
    return undefined;
  }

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

/** Has Node.js's wording and code, which a server may test for when it imports an optional plugin. */
function createNotFoundError(importer: string, specifier: string): Error {
  const kind = isPath(specifier) ? "module" : "package";
  const error = new Error(`Cannot find ${kind} '${specifier}' imported from ${importer}`);
  return Object.assign(error, { code: "ERR_MODULE_NOT_FOUND" });
}
