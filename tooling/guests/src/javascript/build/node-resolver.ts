/** Resolves a specifier as Node does, and also as TypeScript's tools do: without an extension, or with `.js` for `.ts`. */
import fs from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import enhancedResolve from "enhanced-resolve";

export type Condition = "import" | "require";

function createResolver(condition: Condition) {
  return enhancedResolve.create.sync({
    // The default file system has a cache, which would hide an edit from `glomers play`.
    fileSystem: fs,
    conditionNames: ["node", "module-sync", condition],
    extensions: [".js", ".json", ".ts", ".mjs", ".cjs", ".mts", ".cts"],
    extensionAlias: { ".js": [".js", ".ts"], ".mjs": [".mjs", ".mts"], ".cjs": [".cjs", ".cts"] },
  });
}

const RESOLVERS = { import: createResolver("import"), require: createResolver("require") };

/** Returns the real path of the file, or null if there is none. */
export function searchSpecifier(importer: string, specifier: string, condition: Condition): string | null {
  try {
    return RESOLVERS[condition](dirname(importer), specifier) || null;
  } catch {
    return null;
  }
}

export interface MainModule {
  /** The absolute path. */
  readonly path: string;
  /** False if the package has not been built. */
  readonly exists: boolean;
}

/** Returns the file that an import of the package in this folder would load, or null if `exports` has none. */
export function resolveMainModule(folder: string): Promise<MainModule | null> {
  // `exports` applies only to a package's name, so the folder is looked up as a package in its parent.
  const resolve = enhancedResolve.create({
    fileSystem: fs,
    conditionNames: ["node", "module-sync", "import"],
    modules: [dirname(folder)],
    // With extensions, a file `echo.js` would hide the folder `echo` beside it.
    extensions: [],
    mainFiles: ["index.js"],
    symlinks: false,
  });
  const missingDependencies = new Set<string>();
  return new Promise((settle) => {
    resolve(folder, basename(folder), { missingDependencies }, (_, path) => {
      if (typeof path === "string") return settle({ path, exists: true });
      const isModule = (tried: string): boolean =>
        tried.startsWith(join(folder, "/")) && /^\.[cm]?[jt]s$/.test(extname(tried));
      const missing = [...missingDependencies].find(isModule);
      settle(missing === undefined ? null : { path: missing, exists: false });
    });
  });
}
