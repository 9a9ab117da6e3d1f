/**
 * Records a server's computed imports, such as `import(join(folder, name))`, at run time. The build cannot
 * detect these imports.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { restorePaths } from "@gossip-glomers/host/worker/current-copy";
import type { Packages } from "../run/module-loader.ts";

/** Wraps `packages` to record in `files` every file that is requested by path. */
export function collectComputedImports(packages: Packages, files: Set<string>): Packages {
  function note(importer: string | URL, specifier: string): void {
    if (!/^([./]|file:)/.test(specifier)) return;
    try {
      const path = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
      const file = createRequire(importer).resolve(path);
      const original = restorePaths(file);
      // The build would read the original, so leave to Node.js a file that the server has written in its copy.
      if (readFileSync(file).equals(readFileSync(original))) files.add(original);
    } catch {
      // The import itself reports a missing file.
    }
  }
  return {
    ...packages,
    importDynamically(importer, specifier) {
      note(importer, specifier);
      return packages.importDynamically(importer, specifier);
    },
    createRequire(importer) {
      const require = packages.createRequire(importer);
      const noteAndRequire = (specifier: string): unknown => {
        note(importer, specifier);
        return require(specifier);
      };
      return Object.assign(noteAndRequire, require);
    },
  };
}
