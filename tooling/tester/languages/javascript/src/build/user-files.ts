/**
 * Reads the user's source files without building the program. This works even for a program that does not
 * compile.
 */
import { readFileSync, realpathSync } from "node:fs";
import { isBuiltin } from "node:module";
import { sep } from "node:path";
import { resolveSpecifier } from "./resolve.ts";

/**
 * Matches an import specifier. A false match in a comment or string is harmless: we just read an extra file.
 */
const SPECIFIER = /\b(?:from|import|require)[\s(]*["']([^"'\n]+)["']/g;

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;

/** Returns the text of the entry point, and of each file outside `node_modules` that it imports, directly or not. */
export async function readUserFiles(entry: string): Promise<readonly string[]> {
  const texts: string[] = [];
  // The loop also visits the files that it adds.
  const files = new Set([realpathSync(entry)]);
  for (const file of files) {
    const text = readFileSync(file, "utf8");
    texts.push(text);
    for (const [, specifier = ""] of text.matchAll(SPECIFIER)) {
      if (isBuiltin(specifier) || URL.canParse(specifier)) continue;
      const target = await resolveSpecifier(file, specifier, "import", entry);
      if (target !== null && SOURCE_FILE.test(target) && !target.split(sep).includes("node_modules"))
        files.add(target);
    }
  }
  return texts;
}
