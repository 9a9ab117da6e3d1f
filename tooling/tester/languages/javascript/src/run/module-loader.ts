/**
 * Evaluates the modules of a program for one process, or those of a server for one node.
 *
 * The builder turns each ES module into a function that expects its imports to be ready. The loader therefore
 * evaluates the imports in order, and then calls the function. The function is `async` only if the module has
 * a top-level `await`. All other modules stay synchronous, so that `require` can load them.
 *
 * In an import cycle, a module runs before one of its dependencies, but may already use that dependency's
 * functions and re-exports. So ES modules without top-level `await` are compiled to generators that can be
 * *linked* early: they bind their imports and exports, and then yield.
 */
import { isBuiltin } from "node:module";
import { posix } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { Script } from "node:vm";
import { createInstance, createRequireCache, type Instance } from "./commonjs.ts";
import type { RuntimeModules } from "./other-runtimes/other-runtime.ts";
import {
  type CompiledModule,
  describeMissingExport,
  type FindLateModule,
  IMPORTS_END,
  IMPORTS_START,
  MODULE_HELPERS,
  PROGRAM_DIRECTORY,
} from "./program.ts";
import type { Realm } from "./realm.ts";

/** A module's code, compiled once for all processes. */
export interface ModuleScript {
  readonly module: CompiledModule;
  readonly script: Script;
  readonly hasTopLevelAwait: boolean;
  /** The end of the module's URL, such as `?v=1`, if it was imported with a query. */
  readonly query?: string;
}

type LinkTable = "imports" | "requires";

const PATH_SPECIFIER = /^([./]|file:)/;

const COMMONJS_PARAMETERS = ["require", "module", "__filename", "__dirname"];

/**
 * @param variables - the globals to shadow in this module. If this is not empty, the script evaluates to a
 * function, and the caller passes it an object with their values.
 * @throws {SyntaxError} whose stack begins with the file and the line
 */
export function compileModule(module: CompiledModule, variables: readonly string[] = []): ModuleScript {
  const scope = variables.length === 0 ? "" : `({ ${variables.join(", ")} }) => `;
  const parameters = ["exports", ...Object.values(MODULE_HELPERS)];
  if (module.format !== "module") parameters.push(...COMMONJS_PARAMETERS);
  const body =
    module.format === "json" ? `module.exports = JSON.parse(${JSON.stringify(module.code)});` : module.code;
  const { file, comment } = module.debugInfo ?? { file: module.path, comment: "" };
  // The inner function lets a module declare its own `require` or `__dirname`. The parentheses make V8
  // compile both functions at once. Otherwise it would parse the whole module again for each of them.
  const compile = (keyword: string, code: string): Script =>
    new Script(
      `${scope}(function (${parameters.join(", ")}) { return (${keyword} () {\n${code}\n}) })${comment}`,
      {
        filename: file,
        lineOffset: -1,
      },
    );
  try {
    // In an ordinary function, a top-level `await (x)` would parse as a function call. Detect it by compiling
    // the code in a static block, where `await` is a syntax error.
    if (hasEsSyntax(module) && /\bawait\s*[([`]/.test(body)) new Script(`(class { static {${body}\n} })`);
    const script = hasEsSyntax(module)
      ? compile("function*", toGeneratorBody(body))
      : compile("function", body);
    return { module, script, hasTopLevelAwait: false };
  } catch (error) {
    if (module.format === "commonjs") throw error;
    return { module, script: compile("async function", body), hasTopLevelAwait: true };
  }
}

/**
 * Wraps the imports in a loop that rebinds them whenever the generator resumes. More modules may have run
 * while the generator was suspended.
 */
function toGeneratorBody(code: string): string {
  return code
    .replace(IMPORTS_START, "for (;;) {")
    .replace(IMPORTS_END, () => `if (!${MODULE_HELPERS.isLinking}()) break; yield; }`);
}

/** Loads the modules that the build has not compiled. Each importer is a module's own `filename`. */
export interface Packages {
  createRequire(importer: string | URL): NodeJS.Require;
  /** Loads the target of an `import` statement. Returns a promise only if it has a top-level `await`. */
  load(importer: string, specifier: string): Promise<unknown> | undefined;
  /** Returns the exports for an `import` statement. During linking, they are empty if the package has not loaded yet. */
  getImported(importer: string, specifier: string): unknown;
  importDynamically(importer: string, specifier: string): Promise<unknown>;
  resolve(importer: string, specifier: string): string;
}

export interface LoaderHost {
  readonly realm: Pick<Realm, "global" | "run">;
  getBuiltin(specifier: string): unknown;
  /** Set only for a server. */
  readonly packages?: Packages;
  /** Set only if the program may import a module that its build lacks. */
  readonly findLateScript?: FindLateModule<ModuleScript> | undefined;
  /** Set only for Deno and Bun programs. */
  readonly otherRuntime?: RuntimeModules | undefined;
  /** The program sees each module's path, even an absolute one, below this folder. Default: `PROGRAM_DIRECTORY`. */
  readonly directory?: string | undefined;
  /**
   * Called when a module cannot be compiled. Applies only to path specifiers and to specifiers computed at
   * run time.
   */
  readonly onMissingFile?: ((specifier: string) => void) | undefined;
  /** Called when a module's evaluation begins, before that of its imports. */
  readonly onModule?: ((script: ModuleScript) => void) | undefined;
  /** Called when a module that was deleted from `require.cache` is required again. */
  readonly onUnload?: (script: ModuleScript) => void;
  /** Called right after a stateless module has run, before other code can change its exports. */
  readonly onStatelessModule?: (exports: object, classes: unknown) => void;
}

export class ModuleLoader {
  readonly #scripts: readonly ModuleScript[];
  #host: LoaderHost;
  /** The entry point, if it runs as a program. */
  #main: ModuleScript | undefined;
  /** The modules whose evaluation has begun, and those in `#unreached`. */
  readonly #instances = new Map<ModuleScript, Instance>();
  /** The modules that were linked before their evaluation began, with the function that runs each. */
  readonly #unreached = new Map<ModuleScript, () => unknown>();
  /** The modules that were deleted from `require.cache`. Each keeps its instance until it is required again. */
  readonly #uncached = new Set<ModuleScript>();
  /**
   * Modules that are blocked on a top-level `await`. The `await` may be in the module itself or in a
   * dependency.
   */
  readonly #pending = new Map<ModuleScript, Promise<unknown>>();
  /**
   * Maps each ES module to its generator until the module starts running. `#link` removes the entry
   * temporarily while it links the module.
   */
  readonly #waiting = new Map<ModuleScript, Generator>();
  #isLinking = false;
  #requireCache: object | undefined;

  /** @param scripts - the entry point first */
  constructor(scripts: readonly ModuleScript[], host: LoaderHost) {
    this.#scripts = scripts;
    this.#host = host;
  }

  /** Prepares for another process in the same realm, by forgetting all modules except the stateless ones. */
  reset(host: LoaderHost): void {
    this.#host = host;
    this.#requireCache = undefined;
    this.#unreached.clear();
    this.#uncached.clear();
    this.#pending.clear();
    this.#waiting.clear();
    for (const [script, { loaded }] of this.#instances) {
      if (!loaded || !script.module.isStateless) this.#instances.delete(script);
    }
  }

  /**
   * Runs the entry point without awaiting it. An error after a top-level `await` therefore becomes an
   * unhandled rejection.
   */
  runEntryPoint(): void {
    this.#main = this.#scripts[0];
    if (this.#main !== undefined) void this.#evaluate(this.#main, null);
  }

  /** Evaluates the entry point as an import would. Returns a promise only if there is a top-level `await`. */
  importEntryPoint(): { readonly exports: unknown } | Promise<{ readonly exports: unknown }> {
    const [entry] = this.#scripts;
    if (entry === undefined) throw new Error("importEntryPoint: the program has no module");
    const getExports = () => ({ exports: this.#instances.get(entry)?.exports });
    return this.#evaluate(entry)?.then(getExports) ?? getExports();
  }

  /** Implements `createRequire` of `node:module`. */
  createRequire(from: string | URL): unknown {
    const filename = decodeURIComponent(String(from).replace(/^file:\/\//, ""));
    const known = [...this.#scripts, ...this.#instances.keys()];
    const named = known.find(({ module }) => this.#toFilename(module) === filename);
    if (named === undefined && this.#host.packages) return this.#host.packages.createRequire(from);
    const script = named ?? this.#scripts[0];
    return script === undefined ? undefined : this.#createRequire(script);
  }

  /**
   * Runs a module, and returns a promise if it is still running. In an import cycle, this method can return
   * before the module has run.
   *
   * @param parent - see `Instance.parent`
   */
  #evaluate(script: ModuleScript, parent?: Instance | null): Promise<unknown> | undefined {
    if (this.#instances.has(script) && !this.#unreached.has(script)) return this.#pending.get(script);
    const { module } = script;
    this.#host.onModule?.(script);
    const run = this.#unreached.get(script) ?? this.#instantiate(script, parent);
    this.#unreached.delete(script);
    try {
      const waits: Promise<unknown>[] = [];
      for (const specifier of module.staticImports) {
        if (this.#isBuiltin(specifier)) continue;
        const packages = this.#getPackagesFor(module, specifier, "imports");
        const wait = packages
          ? packages.load(this.#toFilename(module), specifier)
          : this.#evaluate(this.#resolve(module, specifier, "imports"));
        if (wait !== undefined) waits.push(wait);
      }
      if (waits.length === 0 && !script.hasTopLevelAwait) {
        run();
        return undefined;
      }
      const result = waits.length === 0 ? Promise.resolve(run()) : Promise.all(waits).then(run);
      const completion = result.then(() => this.#pending.delete(script));
      this.#pending.set(script, completion);
      return completion;
    } catch (error) {
      // As in Node, the next `require` tries again.
      this.#instances.delete(script);
      this.#waiting.delete(script);
      throw error;
    }
  }

  /** Creates a module's instance, and returns the function that runs its code. */
  #instantiate(script: ModuleScript, parent?: Instance | null): () => unknown {
    const { module } = script;
    const instance = createInstance(new this.#host.realm.global.Object(), this.#toFilename(module), parent);
    this.#instances.set(script, instance);
    parent?.children.push(instance);
    // Set `__esModule` now. In an import cycle, another module checks the flag before this module runs.
    if (hasEsSyntax(module)) Object.defineProperty(instance.exports, "__esModule", { value: true });
    const body = this.#createBody(script, instance);
    const generator: Generator | null = canLinkEarly(script) ? Object(body()) : null;
    if (generator !== null) this.#waiting.set(script, generator);
    return () => {
      this.#assertImportedNames(module);
      this.#waiting.delete(script);
      const result = generator === null ? body() : generator.next().value;
      instance.loaded = true;
      if (module.isStateless) this.#host.onStatelessModule?.(Object(instance.exports), result);
      return result;
    };
  }

  /** Throws as Node does if an imported name is not exported. The compiled code would just get `undefined`. */
  #assertImportedNames(module: CompiledModule): void {
    if (module.format !== "module") return;
    for (const [specifier, names] of module.importedNames ?? []) {
      if (this.#isBuiltin(specifier)) continue;
      const target = this.#find(module, specifier, "imports");
      // CommonJS may add exports later, and so may a module in an import cycle that has not run yet.
      if (target && !(hasEsSyntax(target.module) && this.#instances.get(target)?.loaded)) continue;
      const exports = Object(this.#getImport(module, specifier));
      const missing = names.find((name) => !(name in exports));
      if (missing === undefined) continue;
      throw new this.#host.realm.global.SyntaxError(describeMissingExport(specifier, missing));
    }
  }

  /** Binds the imports and exports of a module that has not begun to run. */
  #link(script: ModuleScript): void {
    const generator = this.#waiting.get(script);
    if (generator === undefined) return;
    const wasLinking = this.#isLinking;
    this.#waiting.delete(script);
    this.#isLinking = true;
    try {
      generator.next();
    } finally {
      this.#isLinking = wasLinking;
      this.#waiting.set(script, generator);
    }
  }

  #createBody(script: ModuleScript, instance: Instance): () => unknown {
    const { module } = script;
    const { exports, filename } = instance;
    const dirname = posix.dirname(filename);
    const { packages } = this.#host;
    const meta = {
      url: pathToFileURL(filename).href + (script.query ?? ""),
      filename,
      dirname,
      main: script === this.#main,
      ...(packages && { resolve: (specifier: string) => packages.resolve(filename, specifier) }),
    };
    instance.require = this.#createRequire(script);
    const createBody = Object(this.#host.realm.run(script.script));
    const body = createBody(
      exports,
      // The `MODULE_HELPERS`, in order.
      exports,
      () => this.#isLinking,
      (specifier: string) => this.#getImport(module, specifier),
      (specifier: unknown) => this.#importDynamically(module, String(specifier)),
      this.#host.otherRuntime?.extendMeta(meta) ?? meta,
      // The rest are the `COMMONJS_PARAMETERS`.
      instance.require,
      instance,
      filename,
      dirname,
    );
    return body.bind(module.format === "commonjs" ? exports : undefined);
  }

  #createRequire(owner: ModuleScript): unknown {
    const from = owner.module;
    const importer = this.#toFilename(from);
    const require = (specifier: string): unknown => {
      if (this.#isBuiltin(specifier)) return this.#host.getBuiltin(specifier);
      const packages = this.#getPackagesFor(from, specifier, "requires");
      if (packages) return packages.createRequire(importer)(specifier);
      this.#unloadIfUncached(this.#resolve(from, specifier, "requires"));
      const script = this.#resolve(from, specifier, "requires");
      if (this.#evaluate(script, this.#instances.get(owner)) !== undefined) {
        throw new Error(
          `require() cannot load ${script.module.path}, which has a top-level await. Use import()`,
        );
      }
      const exports = this.#instances.get(script)?.exports;
      // An ES module can choose the value that `require` returns.
      const hasCustomValue = hasEsSyntax(script.module) && "module.exports" in Object(exports);
      return hasCustomValue ? Object(exports)["module.exports"] : exports;
    };
    const resolve = (specifier: string): string => {
      if (this.#isBuiltin(specifier)) return specifier;
      // Let Node.js resolve what the build lacks, because a server may rewrite the file before it loads it.
      const packages = this.#findBuilt(from, specifier, "requires") ? undefined : this.#host.packages;
      if (packages) return packages.createRequire(importer).resolve(specifier);
      return this.#toFilename(this.#resolve(from, specifier, "requires").module);
    };
    this.#requireCache ??= createRequireCache(
      this.#instances,
      this.#uncached,
      this.#host.packages?.createRequire(importer).cache,
    );
    const main = this.#main && this.#instances.get(this.#main);
    return Object.assign(require, { main, resolve, cache: this.#requireCache });
  }

  /** As in Node, an ES module runs only once, even if it was deleted from `require.cache`. */
  #unloadIfUncached(script: ModuleScript): void {
    if (!this.#uncached.delete(script) || script.module.format === "module") return;
    this.#instances.delete(script);
    this.#host.onUnload?.(script);
  }

  async #importDynamically(from: CompiledModule, specifier: string): Promise<unknown> {
    // Let the importing module finish its synchronous code first.
    await undefined;
    if (this.#isBuiltin(specifier)) return toNamespace(this.#host.getBuiltin(specifier));
    const packages = this.#getPackagesFor(from, specifier, "imports");
    if (packages) return packages.importDynamically(this.#toFilename(from), specifier);
    const script = this.#resolve(from, specifier, "imports");
    await this.#evaluate(script);
    const exports = this.#instances.get(script)?.exports;
    return hasEsSyntax(script.module) ? exports : toNamespace(exports);
  }

  /**
   * Returns an imported module's exports without running the module. During linking, the loader may not have
   * reached that module yet. It is then linked too, if it can be, and otherwise its exports are empty.
   */
  #getImport(from: CompiledModule, specifier: string): unknown {
    if (this.#isBuiltin(specifier)) return this.#host.getBuiltin(specifier);
    const packages = this.#getPackagesFor(from, specifier, "imports");
    if (packages) return packages.getImported(this.#toFilename(from), specifier);
    const script = this.#resolve(from, specifier, "imports");
    // Link an unreached module only once. Relinking it for each path that leads to it would take exponential time.
    if (!this.#unreached.has(script)) {
      const isNew = !this.#instances.has(script) && canLinkEarly(script);
      if (isNew) this.#unreached.set(script, this.#instantiate(script));
      this.#link(script);
    }
    const { exports } = this.#instances.get(script) ?? { exports: {} };
    return from.format === "module" && !hasEsSyntax(script.module) ? toNamespace(exports) : exports;
  }

  #isBuiltin(specifier: string): boolean {
    return isBuiltin(specifier) || this.#host.otherRuntime?.builtins.has(specifier) === true;
  }

  /**
   * Returns the package loader to use for `specifier`. Returns undefined if we compiled the module ourselves,
   * or if the host has no package loader. To find out, it may have to compile the module.
   */
  #getPackagesFor(from: CompiledModule, specifier: string, table: LinkTable): Packages | undefined {
    const { packages } = this.#host;
    return packages && this.#find(from, specifier, table) === undefined ? packages : undefined;
  }

  #find(from: CompiledModule, specifier: string, table: LinkTable): ModuleScript | undefined {
    const condition = table === "imports" ? "import" : "require";
    return this.#findBuilt(from, specifier, table) ?? this.#host.findLateScript?.(from, specifier, condition);
  }

  #findBuilt(from: CompiledModule, specifier: string, table: LinkTable): ModuleScript | undefined {
    return this.#scripts[from[table].get(specifier) ?? this.#findByPath(from, specifier)];
  }

  #resolve(from: CompiledModule, specifier: string, table: LinkTable): ModuleScript {
    const script = this.#find(from, specifier, table);
    if (script !== undefined) return script;
    if (!from.isDependency) this.#host.otherRuntime?.noteMissing(specifier);
    // Report only paths and computed specifiers. A missing bare name is common, because packages often probe
    // for optional dependencies.
    const mayBeComputed = !from.isDependency && from.mayComputeSpecifier === true;
    if (PATH_SPECIFIER.test(specifier) || mayBeComputed) this.#host.onMissingFile?.(specifier);
    const error = new this.#host.realm.global.Error(
      `Cannot find module '${specifier}' from ${from.path}. In virtual time, a module must be ` +
        "JavaScript, TypeScript or JSON. Otherwise, use --bin.",
    );
    throw Object.assign(error, { code: "MODULE_NOT_FOUND" });
  }

  /** Finds a module of the program by a path that was computed at run time. Returns -1 if there is none. */
  #findByPath(from: CompiledModule, specifier: string): number {
    if (!PATH_SPECIFIER.test(specifier)) return -1;
    const given = specifier.startsWith("file:") ? fileURLToPath(specifier) : specifier;
    const path = posix.resolve(posix.dirname(this.#toFilename(from)), given);
    const matches = (filename: string): boolean =>
      path === filename || path === filename.replace(/\.\w+$/, "");
    // A server may also know a module's real path, for example from an environment variable.
    return this.#scripts.findIndex(({ module }) => matches(this.#toFilename(module)) || matches(module.path));
  }

  #toFilename(module: CompiledModule): string {
    return toFilename(module, this.#host.directory);
  }
}

export function toFilename({ path }: CompiledModule, directory = PROGRAM_DIRECTORY): string {
  return posix.join(directory, path);
}

function canLinkEarly({ module, hasTopLevelAwait }: ModuleScript): boolean {
  return hasEsSyntax(module) && !hasTopLevelAwait;
}

function hasEsSyntax({ format }: CompiledModule): boolean {
  return format === "module" || format === "transpiled";
}

/**
 * Wraps CommonJS exports as Node does for `import`: as named exports, with the whole object as the default.
 */
function toNamespace(exports: unknown): object {
  return toEsExports(Object(exports), { default: exports });
}

/** Adds live bindings for the members of `source` to `target`, and sets `__esModule` for compiled code. */
export function toEsExports(source: object, target: object = {}): object {
  Object.defineProperty(target, "__esModule", { value: true });
  for (const name of Object.keys(source)) {
    if (Object.hasOwn(target, name)) continue;
    Object.defineProperty(target, name, { enumerable: true, get: () => Reflect.get(source, name) });
  }
  return target;
}
