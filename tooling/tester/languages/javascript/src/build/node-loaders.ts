/**
 * Asks Node itself to resolve a specifier, or to load a module. Node then applies any loaders that the user
 * has registered, as with `NODE_OPTIONS="--import ./register.mjs"`.
 */
import { statSync } from "node:fs";
import { createRequire, type ResolveHookSync, registerHooks } from "node:module";
import { pathToFileURL } from "node:url";
import type { Condition } from "./node-resolver.ts";

/**
 * `import.meta.resolve` takes no importer, but loaders may need one. So we encode the importer in the
 * specifier, and this hook unpacks it.
 */
const unpackImporter: ResolveHookSync = (specifier, context, resolveNext) => {
  if (!specifier.startsWith("glomers-resolve:")) return resolveNext(specifier, context);
  const query = new URL(specifier).searchParams;
  return resolveNext(query.get("specifier") ?? "", { ...context, parentURL: query.get("importer") ?? "" });
};

let hasRegisteredHook = false;

/** Returns the module's URL, or null if Node finds none. A loader may choose any scheme. */
export function resolveWithLoaders(importer: string, specifier: string, condition: Condition): URL | null {
  try {
    const url =
      condition === "import"
        ? resolveImport(importer, specifier)
        : pathToFileURL(createRequire(importer).resolve(specifier));
    // `import.meta.resolve` also returns the URL of a file that does not exist.
    return url.protocol !== "file:" || statSync(url).isFile() ? url : null;
  } catch {
    return null;
  }
}

function resolveImport(importer: string, specifier: string): URL {
  if (!hasRegisteredHook) registerHooks({ resolve: unpackImporter });
  hasRegisteredHook = true;
  const query = new URLSearchParams({ importer: pathToFileURL(importer).href, specifier });
  return new URL(import.meta.resolve(`glomers-resolve:?${query}`));
}

/**
 * Returns what `await import(url)` would, or null if the module needs a top-level `await`. It requires a module that
 * re-exports the namespace, because `require(url)` returns other values for some modules.
 */
export function importSync(url: string): object | null {
  const wrapper = `glomers-import:${encodeURIComponent(url)}`;
  const source = `export * as namespace from ${JSON.stringify(url)};`;
  const hooks = registerHooks({
    resolve: (specifier, context, resolveNext) =>
      specifier === wrapper ? { url: wrapper, shortCircuit: true } : resolveNext(specifier, context),
    load: (loaded, context, loadNext) =>
      loaded === wrapper ? { format: "module", source, shortCircuit: true } : loadNext(loaded, context),
  });
  try {
    return createRequire(import.meta.url)(wrapper).namespace;
  } catch (error) {
    if (Object(error).code === "ERR_REQUIRE_ASYNC_MODULE") return null;
    throw error;
  } finally {
    hooks.deregister();
  }
}
