/**
 * Compiles the *late* modules of a server with real modules. These are the user's files that its build lacks, because
 * it generates them, or imports them with a query or by a computed path. If Node.js loaded such a file, all nodes would
 * share it, and it would import separate instances of the server's modules.
 *
 * Files are found in the current copy of the user's folder. Modules get the original paths, because each run may use
 * another copy.
 */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { withFileReader } from "@gossip-glomers/host/files/read-sources";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { compileFile } from "../build/late-modules.ts";
import { type Condition, searchSpecifier } from "../build/node-resolver.ts";
import { askLoaders, findExactFile } from "../build/resolve.ts";
import { isModuleFile } from "../build/source-file.ts";
import type { LoaderHost, ModuleScript } from "../run/module-loader.ts";
import type { BuildRoot, CompiledModule } from "../run/program.ts";
import { isOwnFile, isPackageFile, toServerModule } from "./build-server.ts";
import { LateCompileError } from "./load-error.ts";
import type { ServerProgram } from "./program.ts";

export interface LateScriptsHost {
  readFile(pathInCopy: string, query: string): Buffer;
  compile(module: CompiledModule): ModuleScript;
}

/** The file that a specifier leads to. */
interface Target {
  readonly pathInCopy: string;
  readonly originalPath: string;
  /** A query, as in `./a.js?v=1`, asks for another instance of the file. Usually empty. */
  readonly query: string;
}

interface CachedScript {
  readonly content: Buffer;
  readonly script: ModuleScript;
}

export class LateScripts {
  readonly #root: BuildRoot;
  readonly #host: LateScriptsHost;
  readonly #builtScripts: ReadonlyMap<string, ModuleScript>;
  /** The latest version of each file. A handler may generate a file with different content in each run. */
  readonly #compileCache = new Map<string, CachedScript>();
  /** The lookups that led to a package. All nodes import the same packages, so each is resolved only once. */
  readonly #packageLookups = new Set<string>();

  constructor({ modules, root }: ServerProgram, built: readonly ModuleScript[], host: LateScriptsHost) {
    const entry = modules[0]?.path ?? "";
    this.#root = { entry, folder: root.folder, directory: root.directory, isEmulatedRuntime: false };
    this.#host = host;
    this.#builtScripts = new Map(built.map((script) => [script.module.path, script]));
  }

  /** Returns the hooks for one node's loader. Like a process, a node gets each file as it was at its first import. */
  createHooks(): Pick<LoaderHost, "findLateScript" | "onUnload"> {
    // A handler may import the same specifier for every message, and resolving is slow.
    const targets = new Map<string, Target>();
    const scripts = new Map<string, ModuleScript>();
    // A node that deletes a file from `require.cache` asks for its present content.
    const unloaded = new Set<string>();
    const read = ({ pathInCopy, originalPath, query }: Target): Buffer =>
      unloaded.has(originalPath) ? readFileSync(pathInCopy) : this.#host.readFile(pathInCopy, query);
    return {
      findLateScript: (from, specifier, condition) => {
        const key = JSON.stringify([from.path, specifier, condition]);
        if (this.#packageLookups.has(key)) return undefined;
        const target = targets.get(key) ?? this.#resolve(from, specifier, condition);
        if (target === null) return undefined;
        if (!targets.has(key) && isPackageFile(target.originalPath, this.#root.folder)) {
          this.#packageLookups.add(key);
          return undefined;
        }
        targets.set(key, target);
        const id = target.originalPath + target.query;
        return (
          this.#builtScripts.get(id) ??
          scripts.getOrInsertComputed(id, () => this.#createScript(target, read(target)))
        );
      },
      onUnload({ module }) {
        scripts.delete(module.path);
        unloaded.add(module.path);
      },
    };
  }

  /** Returns null if the specifier leads to no file that we can compile. */
  #resolve(from: CompiledModule, specifier: string, condition: Condition): Target | null {
    const [location = ""] = condition === "import" ? specifier.split("?") : [specifier];
    const name = location.startsWith("file:") ? fileURLToPath(location) : location;
    const importer = findInCopy(from.path);
    const pathInCopy =
      findExactFile(importer, name) ??
      searchSpecifier(importer, name, condition, findInCopy(this.#root.entry)) ??
      askLoaders(importer, name, condition);
    if (pathInCopy === null || !isModuleFile(pathInCopy)) return null;
    return { pathInCopy, originalPath: restorePaths(pathInCopy), query: specifier.slice(location.length) };
  }

  /** @throws {LateCompileError} if the file cannot be compiled */
  #createScript({ originalPath, query }: Target, content: Buffer): ModuleScript {
    let cached = this.#compileCache.get(originalPath);
    if (!cached?.content.equals(content)) {
      cached = { content, script: this.#compile(originalPath, content) };
      this.#compileCache.set(originalPath, cached);
    }
    // The loader creates one instance for each script object.
    return { ...cached.script, query };
  }

  #compile(file: string, content: Buffer): ModuleScript {
    try {
      const module = withFileReader(
        (path) => (path === file ? content : readFileSync(findInCopy(path))),
        () => compileFile(file, this.#root),
      );
      const hasSource = module.origins !== undefined || isOwnFile(file, this.#root);
      return this.#host.compile(toServerModule(module, file, hasSource));
    } catch (error) {
      throw new LateCompileError(file, error);
    }
  }
}
