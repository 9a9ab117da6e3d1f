/** Finds the files that code imports or reads, by the paths in its text. */
import { readFileSync } from "node:fs";
import { dirname, join, matchesGlob } from "node:path";

const CODE_FILE = /\.(tsx?|m?js)$/;
const RELATIVE_IMPORT = /\b(?:from |import[ (])"(\.\.?\/[^"]+)"/g;

/** Other packages are imported as builds, on which a task depends. The helpers of `config` are imported as sources. */
const CONFIG_IMPORT = /\bfrom "@gossip-glomers\/config\/([^"]+)"/g;
const CONFIG_FOLDER = "tooling/config";

/** A path of nothing but dots counts only beside `import.meta`, because others start in temporary folders. */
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
  const configExports = readConfigExports(root);
  const patterns = new Set<string>();
  for (const module of modules) {
    if (!CODE_FILE.test(module) || !files.has(module)) continue;
    const text = readFileSync(join(root, module), "utf8");
    for (const [, path = ""] of text.matchAll(RELATIVE_IMPORT)) modules.add(join(dirname(module), path));
    for (const [, name] of text.matchAll(CONFIG_IMPORT)) {
      modules.add(join(CONFIG_FOLDER, configExports[`./${name}`] ?? ""));
    }
    if (!readsData) continue;
    for (const [path] of text.replace(RELATIVE_IMPORT, "").matchAll(RELATIVE_PATH)) {
      patterns.add(join(dirname(module), path.replace(PLACEHOLDER, "*")));
    }
  }
  const dataPatterns = [...patterns];
  return tracked.filter((file) => modules.has(file) || dataPatterns.some((pattern) => covers(pattern, file)));
}

function readConfigExports(root: string): Readonly<Record<string, string>> {
  return JSON.parse(readFileSync(join(root, CONFIG_FOLDER, "package.json"), "utf8")).exports;
}

/** A folder stands for all files in it. A wildcard does not stand for tests, which no other package reads. */
function covers(pattern: string, file: string): boolean {
  const [prefix = ""] = pattern.split("*");
  if (prefix === pattern) return pattern === "." || `${file}/`.startsWith(join(pattern, "/"));
  return file.startsWith(prefix) && !file.endsWith(".test.ts") && matchesGlob(file, `${pattern}{,/**}`);
}
