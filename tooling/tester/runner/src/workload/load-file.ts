/**
 * Loads a workload from a TypeScript or JavaScript file.
 *
 * We cannot use `import()`: Node rejects TypeScript syntax such as enums, and `glomers/workload` must resolve
 * without node_modules, as under `npx glomers`. So we resolve and compile each file like a node's source,
 * convert it to strict-mode CommonJS, and supply our own `require`.
 */
import { readFileSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { resolve } from "node:path";
import { compileFunction } from "node:vm";
import {
  buildWorkload,
  type CodeRole,
  createWorkloadError,
  explainThrown,
  isWorkload,
  OptionError,
  runDeterministically,
  runUnguarded,
  t,
  UserFunction,
  type Workload,
  WorkloadError,
} from "@gossip-glomers/engine/data";
import { readWorkerLimits } from "@gossip-glomers/host/worker/limits";
import { searchSpecifier } from "@gossip-glomers/javascript/build/node-resolver";
import { findProgramFolder } from "@gossip-glomers/javascript/build/program-folder";
import { isTypeScript } from "@gossip-glomers/javascript/compile/file-kinds";
import { followCompilerMap } from "@gossip-glomers/javascript/compile/source-map";
import { compileTypeScript } from "@gossip-glomers/javascript/compile/typescript";
import { decodeText, InvalidTextError } from "@gossip-glomers/trace";
import { isRegularFile } from "@gossip-glomers/trace/file-system";
import { transform } from "sucrase";
import { type EndlessLoopHandler, watchWorkloads } from "../watchdog/watchdog.ts";
import { Sources } from "./sources.ts";

/**
 * @param onEndlessLoop - called if the file's code gets stuck, during loading or later. Pass null to disable
 * this check.
 * @throws {OptionError} if there is no such file, or it does not export a valid workload
 */
export function loadWorkloadFile(
  file: string,
  directory: string,
  onEndlessLoop: EndlessLoopHandler | null,
): Workload {
  const path = resolve(directory, file);
  if (!isRegularFile(path)) {
    throw new OptionError(`Failed to validate "-w ${file}": Must be a file that exists, and ${path} is not`);
  }
  if (onEndlessLoop !== null) watchWorkloads(readWorkerLimits(process.env).stepSeconds, onEndlessLoop);
  const sources = new Sources(directory);
  const locate = sources.createLocate(path);
  let exports: unknown;
  try {
    exports = runDeterministically(() => new ModuleLoader(path, sources, "workload").load(path));
  } catch (error) {
    throw error instanceof WorkloadError ? error : explainThrown(locate, [], error);
  }
  // A CommonJS file assigns the workload to `module.exports`.
  const workload: unknown = isWorkload(exports) ? exports : Object(exports).default;
  if (isWorkload(workload)) return workload;
  throw createWorkloadError(locate, {
    part: [],
    problem:
      workload === undefined ? "file has no default export" : "file's default export is not a workload",
    notes: ['Write export default defineWorkload({ … }), and import defineWorkload from "glomers/workload".'],
  });
}

/**
 * Evaluates a file of invariants in the same way as a workload's, and returns its exports.
 *
 * @param onEndlessLoop - as for `loadWorkloadFile`
 * @throws {WorkloadError} if the file cannot be loaded
 */
export function loadInvariantsFile(
  path: string,
  sources: Sources,
  onEndlessLoop: EndlessLoopHandler | null,
): unknown {
  if (onEndlessLoop !== null) watchWorkloads(readWorkerLimits(process.env).stepSeconds, onEndlessLoop);
  const role = "invariants file";
  try {
    return new ModuleLoader(path, sources, role).load(path);
  } catch (error) {
    throw error instanceof WorkloadError
      ? error
      : explainThrown(sources.createLocate(path), [], error, [], role);
  }
}

class ModuleLoader {
  readonly #entry: string;
  readonly #sources: Sources;
  readonly #role: CodeRole;
  readonly #modules = new Map<string, { exports: unknown }>();

  constructor(entry: string, sources: Sources, role: CodeRole) {
    this.#entry = entry;
    this.#role = role;
    this.#sources = sources;
  }

  /** Evaluates a file, once, and returns its exports. */
  load(path: string): unknown {
    let module = this.#modules.get(path);
    if (module === undefined) {
      module = { exports: {} };
      this.#modules.set(path, module);
      const evaluate = runUnguarded(() => this.#compile(path));
      const args = [module.exports, (specifier: string) => this.#require(specifier, path), module];
      const topLevel = new UserFunction(this.#sources.createLocate(path), [], this.#role);
      topLevel.watch(() => evaluate(...args));
    }
    return module.exports;
  }

  #compile(path: string): ReturnType<typeof compileFunction> {
    const text = this.#read(path);
    this.#sources.add(path, text);
    try {
      const script = isTypeScript(path)
        ? followCompilerMap(compileTypeScript(text.replace(/^#!.*/, ""), path, this.#entry), path)
        : { code: text };
      if (script.origins !== undefined) this.#sources.addOrigins(path, script.origins);
      const { code } = transform(script.code, { transforms: ["imports"], disableESTransforms: true });
      return compileFunction(code, ["exports", "require", "module"], { filename: path });
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw this.#explainSyntaxError(path, error);
    }
  }

  #read(path: string): string {
    try {
      return decodeText(readFileSync(path));
    } catch (error) {
      if (!(error instanceof InvalidTextError)) throw error;
      this.#sources.add(path, "");
      throw createWorkloadError(() => this.#sources.locateLine(path, 1), {
        role: this.#role,
        part: [],
        problem: `cannot be read: ${error.message}; ${error.advice}`,
      });
    }
  }

  #explainSyntaxError(path: string, error: SyntaxError): WorkloadError {
    // Sucrase puts the error's position in `loc` and at the end of the message. V8 puts it in the stack's
    // first line.
    const line = Number(Object(error).loc?.line ?? /^.*:(\d+)\n/.exec(error.stack ?? "")?.[1] ?? 1);
    const location = this.#sources.locateCompiledLine(path, line) ?? this.#sources.locateLine(path, 1);
    return createWorkloadError(() => location, {
      role: this.#role,
      part: [],
      problem: `has a syntax error: ${error.message.replace(/ \(\d+:\d+\)$/, "")}`,
    });
  }

  #require(specifier: string, importer: string): unknown {
    if (specifier === "glomers/workload") return { t, defineWorkload: this.#createDefine(importer) };
    const path = isBuiltin(specifier)
      ? null
      : runUnguarded(() => searchSpecifier(importer, specifier, "require", this.#entry));
    if (path !== null && isUserModule(path, specifier, importer)) return this.load(path);
    try {
      return runUnguarded(() => createRequire(importer)(path ?? specifier));
    } catch (error) {
      const [reason] = String(Object(error).message).split("\n");
      throw createWorkloadError(() => this.#sources.locateText(importer, specifier), {
        role: this.#role,
        part: [],
        problem: `cannot import ${specifier}: ${reason}`,
      });
    }
  }

  /** Returns a `defineWorkload` that reports errors with their source lines. */
  #createDefine(path: string): (definition: unknown) => Workload {
    const locate = this.#sources.createLocate(path);
    return (definition) => buildWorkload(definition, locate);
  }
}

/**
 * Whether we compile this module ourselves. Node loads the rest: JSON, and JavaScript from other packages.
 */
function isUserModule(path: string, specifier: string, importer: string): boolean {
  if (isTypeScript(path)) return true;
  if (!/\.[cm]?js$/.test(path)) return false;
  return specifier.startsWith(".") || findProgramFolder(path) === findProgramFolder(importer);
}
