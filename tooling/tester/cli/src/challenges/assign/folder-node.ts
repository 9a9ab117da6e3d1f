/** Identifies a program's language, and detects whether `glomers new` created its project folder. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import {
  LANGUAGES,
  type LanguageName,
  languageNames,
  type TemplateName,
} from "@gossip-glomers/programs/templates";
import { listAncestors } from "@gossip-glomers/trace/file-system";

/** Returns the `glomers new` template whose source file is in this folder, or null if there is none. */
export function findTemplateLanguage(folder: string): TemplateName | null {
  if (existsSync(join(folder, "vendor/protocol/dist/index.js"))) return "library";
  return languageNames.find((name) => existsSync(join(folder, LANGUAGES[name].source))) ?? null;
}

/** How deep a program may be inside its project folder. The deepest case is `target/release/node`. */
const MAX_PROGRAM_DEPTH = 3;

const LANGUAGE_BY_EXTENSION: Readonly<Record<string, LanguageName>> = {
  ".js": "js",
  ".mjs": "js",
  ".cjs": "js",
  ".ts": "ts",
  ".py": "python",
  ".go": "go",
  ".rb": "ruby",
};

/**
 * Returns a program's language. Also returns the project folder if it has the layout that `glomers new`
 * creates.
 *
 * @param program - the absolute path of a file or a folder
 */
export function identifyProgram(program: string): { language: TemplateName | null; folder: string | null } {
  const byExtension = importsLibrary(program) ? "library" : (LANGUAGE_BY_EXTENSION[extname(program)] ?? null);
  // A source file lies directly in its project folder, whereas a compiled executable may be nested.
  const maxDepth = byExtension === null ? MAX_PROGRAM_DEPTH : 1;
  const ancestors = listAncestors(program).slice(0, MAX_PROGRAM_DEPTH + 1);
  for (const [depth, folder] of ancestors.entries()) {
    const language = findTemplateLanguage(folder);
    // Skip the depth check for the library template, because its program may be nested, as in `dist/bin.js`.
    if (language === "library") return { language, folder };
    if (language !== null && depth <= maxDepth) return { language: byExtension ?? language, folder };
  }
  return { language: byExtension, folder: null };
}

const LIBRARY_IMPORT = /\bfrom\s*["']@gossip-glomers\/protocol(\/stdio)?["']/;

function importsLibrary(program: string): boolean {
  if (!/\.m?[jt]s$/.test(program) || !existsSync(program)) return false;
  return statSync(program).isFile() && LIBRARY_IMPORT.test(readFileSync(program, "utf8"));
}
