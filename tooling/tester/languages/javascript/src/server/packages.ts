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
import type { PackageImport } from "./program.ts";

/**
 * Imports the packages before the run starts. Otherwise virtual time would advance while a node waited for
 * the real disk.
 */
export async function importPackages(imports: readonly PackageImport[]): Promise<Packages> {
  const urlsByImport = new Map<string, string>();
  const exportsByUrl = new Map<string, object>();
  for (const { importer, specifier, url, isDynamic } of imports) {
    urlsByImport.set(`${importer} ${specifier}`, url);
    const namespace = isDynamic ? await import(url).catch(() => null) : await import(url);
    if (namespace !== null) exportsByUrl.set(url, toEsExports(namespace));
  }

  return {
    createRequire,
    // As in Node.js, a path need not exist.
    resolve: (importer, specifier) =>
      isPath(specifier) || URL.canParse(specifier)
        ? new URL(specifier, pathToFileURL(importer)).href
        : findUrl(importer, specifier),
    load: (importer, specifier) => load(findUrl(importer, specifier)),
    getImported: (importer, specifier) => exportsByUrl.get(findUrl(importer, specifier)) ?? {},
    async importDynamically(importer, specifier) {
      const url = findUrl(importer, specifier);
      return exportsByUrl.get(url) ?? import(url);
    },
  };

  /** Loads a package unless it was preloaded. Only a module that was compiled after the build needs this. */
  function load(url: string): Promise<void> | undefined {
    if (exportsByUrl.has(url)) return undefined;
    const save = (namespace: object): void => void exportsByUrl.set(url, toEsExports(namespace));
    const namespace = importSync(url);
    if (namespace === null) return import(url).then(save);
    save(namespace);
    return undefined;
  }

  /** @throws if the module does not exist */
  function findUrl(importer: string, specifier: string): string {
    const original = restorePaths(importer);
    return urlsByImport.getOrInsertComputed(`${original} ${specifier}`, () => {
      // Like the build, accept a package's file without its extension, which only `require` finds.
      const url =
        resolveWithLoaders(importer, specifier, "import") ??
        resolveWithLoaders(importer, specifier, "require");
      if (url === null) throw createNotFoundError(original, restorePaths(specifier));
      return url.href;
    });
  }
}

/**
 * Imitates Node.js's message and code, because a server may test for them when it imports an optional plugin.
 */
function createNotFoundError(importer: string, specifier: string): Error {
  const kind = isPath(specifier) || URL.canParse(specifier) ? "module" : "package";
  const error = new Error(`Cannot find ${kind} '${specifier}' imported from ${importer}`);
  return Object.assign(error, { code: "ERR_MODULE_NOT_FOUND" });
}
