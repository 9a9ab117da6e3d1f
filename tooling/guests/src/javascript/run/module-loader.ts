/**
 * Evaluates the modules of a program in the realm of one process.
 *
 * The builder has turned ES modules into functions that get their imports synchronously. So the loader first
 * evaluates an ES module's imports, in order, and then calls it. Such a function is `async` only if the module
 * has a top-level `await`, because `require` can load any other.
 */
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import { Script } from "node:vm";
import { type CompiledModule, MODULE_HELPERS, PROGRAM_DIRECTORY } from "./program.ts";
import type { Realm } from "./realm.ts";

/** A module's code, compiled once for all processes. */
export interface ModuleScript {
  readonly module: CompiledModule;
  readonly script: Script;
  readonly hasTopLevelAwait: boolean;
}

const COMMONJS_PARAMETERS = ["require", "module", "__filename", "__dirname"];

/** @throws {SyntaxError} whose stack begins with the file and the line */
export function compileModule(module: CompiledModule): ModuleScript {
  const parameters = ["exports", ...Object.values(MODULE_HELPERS)];
  if (module.format !== "module") parameters.push(...COMMONJS_PARAMETERS);
  const body =
    module.format === "json" ? `module.exports = JSON.parse(${JSON.stringify(module.code)});` : module.code;
  // The inner function lets a module declare its own `require` or `__dirname`.
  const compile = (prefix: string): Script =>
    new Script(`(${parameters.join(", ")}) => ${prefix} function () {\n${body}\n}`, {
      filename: module.path,
      lineOffset: -1,
    });
  try {
    return { module, script: compile(""), hasTopLevelAwait: false };
  } catch (error) {
    if (module.format === "commonjs") throw error;
    return { module, script: compile("async"), hasTopLevelAwait: true };
  }
}

/** The `module` object of CommonJS. */
interface Instance {
  exports: unknown;
  readonly filename: string;
  loaded: boolean;
}

export interface LoaderHost {
  readonly realm: Realm;
  getBuiltin(specifier: string): unknown;
}

export class ModuleLoader {
  readonly #scripts: readonly ModuleScript[];
  readonly #host: LoaderHost;
  /** The modules whose evaluation has begun. */
  readonly #instances = new Map<ModuleScript, Instance>();
  /** The modules that are waiting for a top-level `await`, their own or that of an import. */
  readonly #pending = new Map<ModuleScript, Promise<unknown>>();

  /** @param scripts - the entry point first */
  constructor(scripts: readonly ModuleScript[], host: LoaderHost) {
    this.#scripts = scripts;
    this.#host = host;
  }

  /** An error after a top-level `await` becomes an unhandled rejection. */
  runEntryPoint(): void {
    const [entry] = this.#scripts;
    if (entry !== undefined) void this.#evaluate(entry);
  }

  /** Implements `createRequire` of `node:module`. */
  createRequire(from: string | URL): unknown {
    const filename = decodeURIComponent(String(from).replace(/^file:\/\//, ""));
    const script = this.#scripts.find(({ module }) => toFilename(module) === filename) ?? this.#scripts[0];
    return script === undefined ? undefined : this.#createRequire(script.module);
  }

  /** Returns a promise if the module has not finished yet. In a cycle, it returns before the module has run. */
  #evaluate(script: ModuleScript): Promise<unknown> | undefined {
    if (this.#instances.has(script)) return this.#pending.get(script);
    const { module } = script;
    const instance: Instance = {
      exports: new this.#host.realm.global.Object(),
      filename: toFilename(module),
      loaded: false,
    };
    this.#instances.set(script, instance);
    // In a cycle, an importer tests this before the module has run.
    if (hasEsSyntax(module)) Object.defineProperty(instance.exports, "__esModule", { value: true });
    try {
      const waits: Promise<unknown>[] = [];
      for (const specifier of module.staticImports) {
        const wait = isBuiltin(specifier)
          ? undefined
          : this.#evaluate(this.#resolve(module, specifier, "imports"));
        if (wait !== undefined) waits.push(wait);
      }
      const run = (): unknown => this.#runBody(script, instance);
      if (waits.length === 0 && !script.hasTopLevelAwait) {
        run();
        return undefined;
      }
      const body = waits.length === 0 ? Promise.resolve(run()) : Promise.all(waits).then(run);
      const completion = body.then(() => this.#pending.delete(script));
      this.#pending.set(script, completion);
      return completion;
    } catch (error) {
      // As in Node, the next `require` tries again.
      this.#instances.delete(script);
      throw error;
    }
  }

  #runBody(script: ModuleScript, instance: Instance): unknown {
    const { module } = script;
    const { exports, filename } = instance;
    const dirname = posix.dirname(filename);
    const meta = {
      url: `file://${encodeURI(filename)}`,
      filename,
      dirname,
      main: script === this.#scripts[0],
    };
    const createBody = Object(this.#host.realm.run(script.script));
    const body = createBody(
      exports,
      (specifier: string) => this.#getImport(module, specifier),
      (specifier: unknown) => this.#importDynamically(module, String(specifier)),
      meta,
      this.#createRequire(module),
      instance,
      filename,
      dirname,
    );
    const result = body.call(module.format === "commonjs" ? exports : undefined);
    instance.loaded = true;
    return result;
  }

  #createRequire(from: CompiledModule): unknown {
    const require = (specifier: string): unknown => {
      if (isBuiltin(specifier)) return this.#host.getBuiltin(specifier);
      const script = this.#resolve(from, specifier, "requires");
      if (this.#evaluate(script) !== undefined) {
        throw new Error(
          `require() cannot load ${script.module.path}, which has a top-level await. Use import()`,
        );
      }
      return this.#instances.get(script)?.exports;
    };
    const [entry] = this.#scripts;
    return Object.assign(require, {
      main: entry === undefined ? undefined : this.#instances.get(entry),
      resolve: (specifier: string) =>
        isBuiltin(specifier) ? specifier : toFilename(this.#resolve(from, specifier, "requires").module),
    });
  }

  async #importDynamically(from: CompiledModule, specifier: string): Promise<unknown> {
    // The importer runs to its end first.
    await undefined;
    if (isBuiltin(specifier)) return toNamespace(this.#host.getBuiltin(specifier));
    const script = this.#resolve(from, specifier, "imports");
    await this.#evaluate(script);
    const exports = this.#instances.get(script)?.exports;
    return hasEsSyntax(script.module) ? exports : toNamespace(exports);
  }

  /** Returns a module that `#evaluate` has already begun to evaluate. */
  #getImport(from: CompiledModule, specifier: string): unknown {
    if (isBuiltin(specifier)) return this.#host.getBuiltin(specifier);
    const script = this.#resolve(from, specifier, "imports");
    const exports = this.#instances.get(script)?.exports;
    return from.format === "module" && !hasEsSyntax(script.module) ? toNamespace(exports) : exports;
  }

  #resolve(from: CompiledModule, specifier: string, table: "imports" | "requires"): ModuleScript {
    const script = this.#scripts[from[table].get(specifier) ?? this.#findByPath(from, specifier)];
    if (script !== undefined) return script;
    const error = new this.#host.realm.global.Error(
      `Cannot find module '${specifier}' from ${from.path}. In virtual time, a module must be named by a string ` +
        "literal somewhere in the program, and be JavaScript, TypeScript or JSON. Otherwise, use --bin.",
    );
    throw Object.assign(error, { code: "MODULE_NOT_FOUND" });
  }

  /** Finds a module of the program by a path that was computed at run time. Returns -1 if there is none. */
  #findByPath(from: CompiledModule, specifier: string): number {
    if (!/^[./]/.test(specifier)) return -1;
    const path = posix.resolve(posix.dirname(toFilename(from)), specifier);
    return this.#scripts.findIndex(({ module }) =>
      [toFilename(module), toFilename(module).replace(/\.\w+$/, "")].includes(path),
    );
  }
}

export function toFilename({ path }: CompiledModule): string {
  return posix.join(PROGRAM_DIRECTORY, path);
}

function hasEsSyntax({ format }: CompiledModule): boolean {
  return format === "module" || format === "transpiled";
}

/** Presents the exports of a CommonJS module as Node does to an ES module: by name, and whole as the default. */
function toNamespace(exports: unknown): object {
  const namespace = Object.defineProperty({ default: exports }, "__esModule", { value: true });
  for (const name of Object.keys(Object(exports))) {
    if (Object.hasOwn(namespace, name)) continue;
    Object.defineProperty(namespace, name, { enumerable: true, get: () => Object(exports)[name] });
  }
  return namespace;
}
