/**
 * Records the files that a server loads, so that it can be rebuilt with exactly that code.
 *
 * The first build can be wrong in two ways. It cannot detect a computed import, such as `import(join(folder, name))`.
 * It also reads the user's original files, but a server with real modules runs in a copy of the user's folder, where
 * it may write code or JSON and then import it.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";
import { fileURLToPath } from "node:url";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import type { Packages } from "../run/module-loader.ts";
import type { ServerProgram } from "./program.ts";

export class LoadedFiles {
  /** The files that the server has requested by computed paths, as Node.js resolved them. */
  readonly #computedFiles = new Set<string>();
  /** Each file's content when it was first loaded, by its original path. A later write does not change a module. */
  readonly #contents = new Map<string, Buffer | undefined>();

  /** Wraps `packages` to record every file that is requested by path. */
  recordRequests(packages: Packages): Packages {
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

  /** Records the content of each file that Node.js itself loads during `work`, such as a plugin and its imports. */
  async recordNativeLoads<Result>(work: () => Promise<Result>): Promise<Result> {
    const hooks = registerHooks({
      load: (url, context, loadNext) => {
        if (url.startsWith("file:")) this.#saveContent(fileURLToPath(url));
        return loadNext(url, context);
      },
    });
    try {
      return await work();
    } finally {
      hooks.deregister();
    }
  }

  /** Call this with a compiled module's original path, just before the module is evaluated. */
  recordModule(file: string): void {
    this.#saveContent(findInCopy(file));
  }

  /** Returns original paths. Omits temporary files, which the server deleted after it imported them. */
  listComputedFiles(): readonly string[] {
    return [...this.#computedFiles].filter((file) => existsSync(file)).map(restorePaths);
  }

  /** Returns a file's content as the server loaded it, or as it is now if the server has not loaded it. */
  read(file: string): Buffer {
    return this.#contents.get(file) ?? readFileSync(findInCopy(file));
  }

  /** Whether any module's content, as `read` returns it, differs from its original file. */
  hasRewrittenModule({ modules }: ServerProgram): boolean {
    return modules.some(({ path }) => ifAccessible(() => !this.read(path).equals(readFileSync(path))));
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

  #saveContent(path: string): void {
    this.#contents.getOrInsertComputed(restorePaths(path), () => ifAccessible(() => readFileSync(path)));
  }
}
