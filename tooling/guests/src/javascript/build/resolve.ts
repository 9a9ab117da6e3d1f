/** Resolves a specifier. Most nodes import only files by their exact names, and then no resolver is loaded. */
import { realpathSync, statSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { resolveWithLoaders } from "./node-loaders.ts";
import type { Condition } from "./node-resolver.ts";

const RELATIVE_PATH = /^\.\.?\//;

/** Returns the real path of the file, or null if there is none. */
export async function resolveSpecifier(
  importer: string,
  specifier: string,
  condition: Condition,
): Promise<string | null> {
  const path = join(dirname(importer), specifier);
  if (RELATIVE_PATH.test(specifier) && isFile(path)) return realpathSync(path);
  const { searchSpecifier } = await import("./node-resolver.ts");
  const found = searchSpecifier(importer, specifier, condition);
  if (found !== null) return found;
  const url = resolveWithLoaders(importer, specifier, condition);
  return url?.protocol === "file:" ? realpathSync(fileURLToPath(url)) : null;
}

/** Returns the URL by which Node can import a module, or null if there is none. It need not name a file. */
export async function resolveUrl(importer: string, specifier: string): Promise<string | null> {
  if (isBuiltin(specifier) || URL.canParse(specifier)) return specifier;
  // A query asks Node.js for another instance of a file, and is no part of its path.
  const hasQuery = /^\.\.?\/.*\?/.test(specifier);
  const file = await resolveSpecifier(importer, specifier, "import");
  if (file === null) return resolveWithLoaders(importer, specifier, "import")?.href ?? null;
  return (hasQuery ? new URL(specifier, pathToFileURL(importer)) : pathToFileURL(file)).href;
}

/** A specifier is any string, and may be no valid path. */
function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
