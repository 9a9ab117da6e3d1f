/** Finds the files that code imports or reads, by the paths in its text. */
import { readFileSync } from "node:fs";
import { dirname, join, matchesGlob } from "node:path";

const CODE_FILE = /\.(tsx?|m?js)$/;
const RELATIVE_IMPORT = /\b(?:from |import[ (])"(\.\.?\/[^"]+)"/g;

/**
 * Only these two packages export source files. Other packages export build output, which task dependencies
 * already cover.
 */
const SOURCE_IMPORT = /\bfrom "@gossip-glomers\/(config|playground)\/([^"]+)"/g;

/**
 * A bare path such as `../..` matches only after `import.meta.dirname`. Elsewhere, such paths are relative to
 * temporary folders.
 */
const RELATIVE_PATH = /(?<=["`])(?:\.\.\/)+\.?\w[^"`\s]*|(?<=import\.meta\.dirname, ")[./]+(?=")/g;
const PLACEHOLDER = /\$\{[^}]*\}/g;

interface Search {
  readonly root: string;
  /** All files of the repository. Every path is relative to its root. */
  readonly tracked: readonly string[];
  /** False for a compiler, which only follows imports. */
  readonly readsData: boolean;
}

export function listReachedFiles(entries: readonly string[], { root, tracked, readsData }: Search): string[] {
  const files = new Set(tracked);
  const modules = new Set(entries);
  const patterns = new Set<string>();
  for (const module of modules) {
    if (!CODE_FILE.test(module) || !files.has(module)) continue;
    const text = readFileSync(join(root, module), "utf8");
    for (const [, path = ""] of text.matchAll(RELATIVE_IMPORT)) modules.add(join(dirname(module), path));
    for (const [, name, subpath] of text.matchAll(SOURCE_IMPORT)) {
      const folder = `tooling/${name}`;
      modules.add(join(folder, readExports(join(root, folder))[`./${subpath}`] ?? ""));
    }
    if (!readsData) continue;
    for (const [path] of text.replace(RELATIVE_IMPORT, "").matchAll(RELATIVE_PATH)) {
      patterns.add(join(dirname(module), path.replace(PLACEHOLDER, "*")));
    }
  }
  const dataPatterns = [...patterns];
  return tracked.filter((file) => modules.has(file) || dataPatterns.some((pattern) => covers(pattern, file)));
}

function readExports(folder: string): Readonly<Record<string, string>> {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).exports;
}

/**
 * A folder pattern covers all files inside it. A wildcard skips test files, because no other package reads
 * them.
 */
function covers(pattern: string, file: string): boolean {
  const [prefix = ""] = pattern.split("*");
  if (prefix === pattern) return pattern === "." || `${file}/`.startsWith(join(pattern, "/"));
  return file.startsWith(prefix) && !file.endsWith(".test.ts") && matchesGlob(file, `${pattern}{,/**}`);
}
