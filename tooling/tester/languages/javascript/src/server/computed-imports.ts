/**
 * Records a server's computed imports, such as `import(join(folder, name))`, at run time. The build cannot
 * detect these imports.
 */
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { Packages } from "../run/module-loader.ts";

/** Wraps `packages` to record in `files` every file that is requested by path. */
export function collectComputedImports(packages: Packages, files: Set<string>): Packages {
  function note(importer: string | URL, specifier: string): void {
    if (!/^([./]|file:)/.test(specifier)) return;
    try {
      const path = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
      files.add(createRequire(importer).resolve(path));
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
