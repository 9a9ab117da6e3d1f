/** Compiles a server's modules once, to a function that creates new instances of them for each node. */
import type { Script } from "node:vm";
import { findInCopy, getCopyRoot } from "@gossip-glomers/host/worker/current-copy";
import { HOOKS_GLOBAL } from "../record/hooks.ts";
import { compileModule, ModuleLoader, type ModuleScript } from "../run/module-loader.ts";
import type { CompiledModule } from "../run/program.ts";
import type { LateScriptsHost } from "./late-scripts.ts";
import type { LoadedFiles } from "./loaded-files.ts";
import { mapStacks } from "./map-stacks.ts";
import { createNodeScope, SCOPED_GLOBALS, type ScopedNode } from "./node-scope.ts";
import { importPackages } from "./packages.ts";
import type { ServerProgram } from "./program.ts";

/** The exports are wrapped in an object, so that an export named `then` does not make them a thenable. */
export type Evaluate = (
  node: ScopedNode,
  recordingHooks?: object,
) => { readonly exports: unknown } | Promise<{ readonly exports: unknown }>;

interface CompileOptions {
  /** Replaces the program's modules, for example with instrumented ones. */
  readonly modules?: readonly CompiledModule[];
  /** Is applied to each module that the build lacks. */
  readonly transformLate?: (module: CompiledModule) => CompiledModule;
  /** Whether to record each module's content in `LoadedFiles` as it loads. */
  readonly recordsFiles?: boolean;
}

export type CompileModules = (options?: CompileOptions) => Evaluate;

/** Imports the program's packages, and installs the formatter for its stack traces. */
export async function prepareCompiler(program: ServerProgram, files: LoadedFiles): Promise<CompileModules> {
  const addToStacks = mapStacks(program);
  const packages = await importPackages(program.packageImports);
  // Without real modules, a server can neither compute an import nor write a file. Skip the slow import then.
  const late = program.hasRealFiles ? await import("./late-scripts.ts") : undefined;

  return ({ modules = program.modules, transformLate, recordsFiles = false } = {}) => {
    const scripts = modules.map(compileForNodes);
    const lateHost: LateScriptsHost = {
      readFile(path, query) {
        if (recordsFiles) files.record(path, query);
        return files.read(path, query);
      },
      compile(module) {
        addToStacks(module);
        return compileForNodes(transformLate?.(module) ?? module);
      },
    };
    const lateScripts = late && new late.LateScripts(program, scripts, lateHost);
    const recordModule = ({ module, query }: ModuleScript): void =>
      files.record(findInCopy(module.path), query);

    return (node, recordingHooks) => {
      const scope = createNodeScope(node, (from) => loader.createRequire(from));
      const variables = { ...scope.globals, [HOOKS_GLOBAL]: recordingHooks };
      const loader: ModuleLoader = new ModuleLoader(scripts, {
        realm: { global: globalThis, run: (script) => getFactory(script)(variables) },
        getBuiltin: scope.getBuiltin,
        packages,
        // With real modules, a path that is built from `import.meta` must lead to the copy of the user's folder.
        directory: program.hasRealFiles ? `${getCopyRoot()}/` : "/",
        onModule: recordsFiles ? recordModule : undefined,
        ...lateScripts?.createHooks(),
      });
      return loader.importEntryPoint();
    };
  };
}

function compileForNodes(module: CompiledModule): ModuleScript {
  return compileModule(module, [...SCOPED_GLOBALS, HOOKS_GLOBAL]);
}

type Factory = (variables: object) => unknown;

const factories = new WeakMap<Script, Factory>();

/** All nodes share one factory function per module, so that V8 optimizes the code only once. */
function getFactory(script: Script): Factory {
  return factories.getOrInsertComputed(script, () => script.runInThisContext());
}
