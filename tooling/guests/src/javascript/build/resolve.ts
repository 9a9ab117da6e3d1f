/** Resolves a specifier as Node does, and also as TypeScript's tools do: without an extension, or with `.js` for `.ts`. */
import fs from "node:fs";
import { dirname } from "node:path";
import enhancedResolve from "enhanced-resolve";

type Condition = "import" | "require";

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
export function resolveSpecifier(importer: string, specifier: string, condition: Condition): string | null {
  try {
    return RESOLVERS[condition](dirname(importer), specifier) || null;
  } catch {
    return null;
  }
}
