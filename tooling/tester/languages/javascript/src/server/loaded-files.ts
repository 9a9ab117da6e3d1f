/**
 * Records the files that a server loads, to find out whether its build contains the right code. The build cannot
 * detect a computed import, such as `import(join(folder, name))`. It also reads the user's original files, but a server
 * with real modules may write code or JSON in its copy of them, and then import that.
 */
import { existsSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { readIfPresent } from "@gossip-glomers/trace/file-system";
import type { Packages } from "../run/module-loader.ts";
import type { ServerProgram } from "./program.ts";

export class LoadedFiles {
  /** The modules of the first build that the server can rewrite. */
  readonly #builtFiles: ReadonlySet<string>;
  /** The files that the server has requested by computed paths, as Node.js resolved them. */
  readonly #computedFiles = new Set<string>();
  /** The built files that were unchanged when the server loaded them. A later write does not affect their modules. */
  readonly #unchangedFiles = new Set<string>();
  /** The results of earlier calls to `takeOutdatedFiles`. */
  readonly #takenFiles = new Set<string>();

  constructor({ modules, hasRealFiles }: ServerProgram) {
    this.#builtFiles = new Set(hasRealFiles ? modules.map(({ path }) => path) : []);
  }

  /** Call this just before a compiled module is evaluated. */
  noteModule(file: string): void {
    if (this.#builtFiles.has(file) && !isRewritten(file)) this.#unchangedFiles.add(file);
  }

  /** Wraps `packages` to record every file that is requested by path. */
  watch(packages: Packages): Packages {
    return {
      ...packages,
      importDynamically: (importer, specifier) => {
        this.#noteRequest(importer, specifier);
        return packages.importDynamically(importer, specifier);
      },
      createRequire: (importer) => {
        const require = packages.createRequire(importer);
        const noteAndRequire = (specifier: string): unknown => {
          this.#noteRequest(importer, specifier);
          return require(specifier);
        };
        return Object.assign(noteAndRequire, require);
      },
    };
  }

  /** Returns the files that the latest build lacks, or contains in an old version. Returns each file only once. */
  takeOutdatedFiles(): readonly string[] {
    const rewrittenFiles = [...this.#builtFiles.difference(this.#unchangedFiles)].filter(isRewritten);
    const files = [...rewrittenFiles, ...this.listComputedFiles()].filter(
      (file) => !this.#takenFiles.has(file),
    );
    for (const file of files) this.#takenFiles.add(file);
    return files;
  }

  /** Omits temporary files, which the server deleted after it imported them. */
  listComputedFiles(): readonly string[] {
    return [...this.#computedFiles].filter((file) => existsSync(file));
  }

  /**
   * Returns the path from which a build should read a file, given either of the file's two paths. That is usually
   * the copy. A server that knows the real path can write to the original too, so we take the later version.
   */
  locate(file: string): string {
    const original = restorePaths(file);
    if (this.#unchangedFiles.has(original)) return original;
    const copy = findInCopy(original);
    return readChangeTime(original) > readChangeTime(copy) ? original : copy;
  }

  #noteRequest(importer: string | URL, specifier: string): void {
    if (!/^([./]|file:)/.test(specifier)) return;
    try {
      const path = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
      this.#computedFiles.add(createRequire(importer).resolve(path));
    } catch {
      // The import itself reports a missing file.
    }
  }
}

function isRewritten(file: string): boolean {
  return readIfPresent(findInCopy(file)) !== readIfPresent(file);
}

function readChangeTime(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? 0;
}
