/**
 * Compiles the user's files that a server with real modules imports, but that its build lacks: those with a computed
 * path, such as `import(join(folder, name))`, those with a query, and those that it generates. If Node.js loaded such a
 * file, all nodes would share it, and it would import separate instances of the server's modules.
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
import type { ModuleScript } from "../run/module-loader.ts";
import type { BuildRoot, CompiledModule, FindLateModule } from "../run/program.ts";
import { isOwnFile, isPackageFile, toServerModule } from "./build-server.ts";
import { LateCompileError } from "./load-error.ts";
import type { ServerProgram } from "./program.ts";

export interface LateScriptsHost {
  /** @param path - the path from which Node.js would read the module */
  readFile(path: string, query: string): Buffer;
  compile(module: CompiledModule): ModuleScript;
}

interface CachedScript {
  readonly content: Buffer;
  readonly script: ModuleScript;
}

export class LateScripts {
  readonly #root: BuildRoot;
  readonly #host: LateScriptsHost;
  readonly #built: ReadonlyMap<string, ModuleScript>;
  /** The latest version of each file. A handler may generate a file with different content in each run. */
  readonly #compiled = new Map<string, CachedScript>();
  /** The requests that lead to a package. Every node makes them, so they are resolved only once. */
  readonly #packageRequests = new Set<string>();

  constructor({ modules, root }: ServerProgram, built: readonly ModuleScript[], host: LateScriptsHost) {
    const entry = modules[0]?.path ?? "";
    this.#root = { entry, folder: root.folder, directory: root.directory, isForeign: false };
    this.#host = host;
    this.#built = new Map(built.map((script) => [script.module.path, script]));
  }

  /** Returns the finder for one node. Like a process, a node reads each file once, when it first imports it. */
  createFinder(): FindLateModule<ModuleScript> {
    const scriptsByRequest = new Map<string, ModuleScript>();
    const scriptsByFile = new Map(this.#built);
    return (from, given, condition) => {
      const request = JSON.stringify([from.path, given, condition]);
      if (scriptsByRequest.has(request) || this.#packageRequests.has(request)) {
        return scriptsByRequest.get(request);
      }
      // A query, as in `./a.js?v=1`, asks for another instance of the file.
      const [specifier = ""] = condition === "import" ? given.split("?") : [given];
      const query = given.slice(specifier.length);
      const path = this.#resolve(from, specifier, condition);
      if (path === null) return undefined;
      const file = restorePaths(path);
      if (isPackageFile(file, this.#root.folder)) {
        this.#packageRequests.add(request);
        return undefined;
      }
      const script = scriptsByFile.getOrInsertComputed(file + query, () => {
        const content = this.#host.readFile(path, query);
        return { ...this.#compile(file, content), query };
      });
      scriptsByRequest.set(request, script);
      return script;
    };
  }

  /** Returns null if the specifier leads to no file that we can compile. */
  #resolve(from: CompiledModule, given: string, condition: Condition): string | null {
    const importer = findInCopy(from.path);
    const specifier = given.startsWith("file:") ? fileURLToPath(given) : given;
    const path =
      findExactFile(importer, specifier) ??
      searchSpecifier(importer, specifier, condition, findInCopy(this.#root.entry)) ??
      askLoaders(importer, specifier, condition);
    return path !== null && isModuleFile(path) ? path : null;
  }

  /** @throws {LateCompileError} if the file has a syntax error */
  #compile(file: string, content: Buffer): ModuleScript {
    const cached = this.#compiled.get(file);
    if (cached?.content.equals(content)) return cached.script;
    try {
      const module = withFileReader(
        (requested) => (requested === file ? content : readFileSync(findInCopy(requested))),
        () => compileFile(file, this.#root),
      );
      const hasSource = module.origins !== undefined || isOwnFile(file, this.#root);
      const script = this.#host.compile(toServerModule(module, file, hasSource));
      this.#compiled.set(file, { content, script });
      return script;
    } catch (error) {
      throw new LateCompileError(file, error);
    }
  }
}
