/**
 * Resolves a specifier as Node does, and also as TypeScript's tools do: without an extension, with `.js` for `.ts`, or
 * by the `paths` and `baseUrl` of a `tsconfig.json`.
 */
import fs from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import enhancedResolve from "enhanced-resolve";
import { isInstalled, prefersTypeScript } from "../compile/file-kinds.ts";
import { listAliases } from "../compile/tsconfig.ts";

export type Condition = "import" | "require";

const JAVASCRIPT_FIRST = {
  extensions: [".js", ".json", ".ts", ".mjs", ".cjs", ".mts", ".cts"],
  extensionAlias: { ".js": [".js", ".ts"], ".mjs": [".mjs", ".mts"], ".cjs": [".cjs", ".cts"] },
};

const TYPESCRIPT_FIRST = {
  extensions: [".ts", ".js", ".json", ".mjs", ".cjs", ".mts", ".cts"],
  extensionAlias: { ".js": [".ts", ".js"], ".mjs": [".mts", ".mjs"], ".cjs": [".cts", ".cjs"] },
};

const DECLARATIONS = /\.d\.[cm]?ts$/;

function readJsonSync(path: unknown) {
  return JSON.parse(readProgramFile(String(path)));
}

/**
 * The resolver's default file system caches results, so `glomers play` would miss edits. With plain `fs`, it
 * would reject a `package.json` that has a byte order mark, which Node accepts. Inherit from `fs`, because
 * the CLI's bundle replaces it with a proxy that a spread would not copy.
 */
const fileSystem: typeof fs = Object.create(fs, { readJsonSync: { value: readJsonSync } });

function createResolvers(condition: Condition) {
  const options = { fileSystem, conditionNames: ["node", "module-sync", condition] };
  return {
    javaScriptFirst: enhancedResolve.create.sync({ ...options, ...JAVASCRIPT_FIRST }),
    typeScriptFirst: enhancedResolve.create.sync({ ...options, ...TYPESCRIPT_FIRST }),
  };
}

const RESOLVERS = { import: createResolvers("import"), require: createResolvers("require") };

/**
 * Returns the real path of the file, or null if there is none.
 *
 * @param entry - the program's main file
 */
export function searchSpecifier(
  importer: string,
  specifier: string,
  condition: Condition,
  entry: string,
): string | null {
  let fallback: string | null = null;
  for (const { path, isPreferred } of listAliases(importer, specifier, entry)) {
    const file = search(importer, path, condition);
    // Skip an alias that resolves to the importer itself. If `src/uuid.ts` imports "uuid", it wants the
    // package.
    if (file === null || file === importer || DECLARATIONS.test(file)) continue;
    // Use aliases into `node_modules` only as a fallback, because `"*": ["node_modules/*"]` would bypass a
    // package's `exports`.
    if (isPreferred && !isInstalled(file)) return file;
    fallback ??= file;
  }
  return search(importer, specifier, condition) ?? fallback;
}

/** Like `searchSpecifier` for an import, but ignores `tsconfig.json`. */
export function searchWithoutAliases(importer: string, specifier: string): string | null {
  return search(importer, specifier, "import");
}

function search(importer: string, specifier: string, condition: Condition): string | null {
  const { javaScriptFirst, typeScriptFirst } = RESOLVERS[condition];
  const isPath = /^[./#]/.test(specifier) && !isInstalled(specifier);
  const resolve = isPath && prefersTypeScript(importer) ? typeScriptFirst : javaScriptFirst;
  try {
    const request = resolve(dirname(importer), specifier);
    return request ? toPath(request) : null;
  } catch {
    return null;
  }
}

/** enhanced-resolve returns a request, in which a `#` that is part of a path is escaped as `\0#`. */
function toPath(request: string): string {
  return request.replaceAll("\0#", "#");
}

export interface MainModule {
  /** The absolute path. */
  readonly path: string;
  /** False if the package has not been built. */
  readonly exists: boolean;
}

/** Returns the file that an import of the package in this folder would load, or null if `exports` has none. */
export function resolveMainModule(folder: string): Promise<MainModule | null> {
  // Resolve the folder by name, as if its parent were `node_modules`. Resolving it by path would ignore
  // `exports`.
  const resolve = enhancedResolve.create({
    fileSystem,
    useSyncFileSystemCalls: true,
    conditionNames: ["node", "module-sync", "import"],
    modules: [dirname(folder)],
    // Disable extensions. Otherwise `echo` would resolve to a sibling file `echo.js` instead of the folder.
    extensions: [],
    mainFiles: ["index.js"],
    symlinks: false,
  });
  const missingDependencies = new Set<string>();
  return new Promise((settle) => {
    resolve(folder, basename(folder), { missingDependencies }, (_, path) => {
      if (typeof path === "string") return settle({ path: toPath(path), exists: true });
      const isModule = (tried: string): boolean =>
        tried.startsWith(join(folder, "/")) && /^\.[cm]?[jt]s$/.test(extname(tried));
      const missing = [...missingDependencies].find(isModule);
      settle(missing === undefined ? null : { path: missing, exists: false });
    });
  });
}
