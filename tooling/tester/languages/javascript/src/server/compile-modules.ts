/** Compiles a server's modules once, to a function that creates new instances of them for each node. */
import type { Script } from "node:vm";
import { findInCopy, getCopyRoot } from "@gossip-glomers/host/worker/current-copy";
import { HOOKS_GLOBAL } from "../record/hooks.ts";
import { compileModule, ModuleLoader, type ModuleScript, type Packages } from "../run/module-loader.ts";
import type { CompiledModule } from "../run/program.ts";
import type { LateScripts } from "./late-scripts.ts";
import type { LoadedFiles } from "./loaded-files.ts";
import type { AddModule } from "./map-stacks.ts";
import { createNodeScope, SCOPED_GLOBALS, type ScopedNode } from "./node-scope.ts";
import type { ServerProgram } from "./program.ts";

/** The exports are wrapped in an object, so that an export named `then` does not make them a thenable. */
export type Evaluate = (
  node: ScopedNode,
  recordingHooks?: object,
) => { readonly exports: unknown } | Promise<{ readonly exports: unknown }>;

/** A program, with the means to load everything else that it imports. */
export interface LinkedProgram {
  readonly program: ServerProgram;
  readonly packages: Packages;
  readonly files: LoadedFiles;
  readonly addToStacks: AddModule;
  /** Imported only for a server with real modules. */
  readonly LateScripts: typeof LateScripts | undefined;
}

interface CompileOptions {
  /** Whether to record each module's content in `files` as it loads. */
  readonly recordsFiles?: boolean;
  /** Is applied to each module that the build lacks. */
  readonly transformLate?: (module: CompiledModule) => CompiledModule;
}

export function compileModules(linked: LinkedProgram, options: CompileOptions = {}): Evaluate {
  const { program, packages, files, addToStacks, LateScripts } = linked;
  const { recordsFiles = false, transformLate = (module) => module } = options;
  const scripts = program.modules.map(compileForNodes);
  const compile = (module: CompiledModule): ModuleScript => {
    addToStacks(module);
    return compileForNodes(transformLate(module));
  };
  const readFile = (path: string, query: string): Buffer => {
    if (recordsFiles) files.record(path, query);
    return files.read(path, query);
  };
  const lateScripts = LateScripts && new LateScripts(program, scripts, { readFile, compile });
  const recordModule = ({ module, query }: ModuleScript): void =>
    files.record(findInCopy(module.path), query);
  // Share one factory function per module across all nodes, so that V8 optimizes the code only once.
  const factories = new WeakMap<Script, (variables: object) => unknown>();
  const getFactory = (script: Script) =>
    factories.getOrInsertComputed(script, () => script.runInThisContext());

  return (node, recordingHooks) => {
    const scope = createNodeScope(node, (from) => loader.createRequire(from));
    const variables = { ...scope.globals, [HOOKS_GLOBAL]: recordingHooks };
    const loader: ModuleLoader = new ModuleLoader(scripts, {
      realm: { global: globalThis, run: (script) => getFactory(script)(variables) },
      getBuiltin: scope.getBuiltin,
      packages,
      findLateScript: lateScripts?.createFinder(),
      // With real modules, a path that is built from `import.meta` must lead to the copy of the user's folder.
      directory: program.hasRealFiles ? `${getCopyRoot()}/` : "/",
      onModule: recordsFiles ? recordModule : undefined,
    });
    return loader.importEntryPoint();
  };
}

function compileForNodes(module: CompiledModule): ModuleScript {
  return compileModule(module, [...SCOPED_GLOBALS, HOOKS_GLOBAL]);
}
