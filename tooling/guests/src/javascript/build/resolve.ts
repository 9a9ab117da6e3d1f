/** Resolves a specifier. Most nodes import only files by their exact names, and then no resolver is loaded. */
import { realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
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
  return searchSpecifier(importer, specifier, condition);
}

/** A specifier is any string, and may be no valid path. */
function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
