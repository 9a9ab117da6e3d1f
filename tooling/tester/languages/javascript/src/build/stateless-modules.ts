/**
 * Finds the modules that a reused realm need not evaluate again (see `realm-pool.ts`). Evaluating a module creates
 * new classes, which invalidates the code that V8 optimized for earlier processes.
 *
 * Only our launcher's modules qualify. Users can edit an installed library, so it may keep state.
 */
import type { CompiledModule } from "../run/program.ts";
import type { ModuleGraph } from "./module-graph.ts";

/** Matches the name in `class Node` and in `Node = class`. */
const CLASS_NAME = /(?<=\bclass )[A-Z]\w*|\b[A-Z]\w*(?= ?= ?class\b)/g;

/** Every file of the CLI's bundle imports this module, only to define `require`. */
const BUNDLE_IMPORT = "node:module";

/** @param launcherModules - the modules of our launcher, which bundles a copy of the library */
export function markStatelessModules(
  modules: readonly CompiledModule[],
  graph: ModuleGraph,
  launcherModules: readonly CompiledModule[],
): readonly CompiledModule[] {
  const stateless = new Map<number | undefined, CompiledModule>();
  for (const [index, module] of modules.entries()) {
    const file = graph.files[index] ?? "";
    // The entry point and modules without exports run for their side effects.
    if (index === 0 || !module.isDependency || !graph.sources.get(file)?.exportedNames.length) continue;
    if (launcherModules.includes(module)) stateless.set(index, module);
  }

  // A kept module also keeps its imports, so these must be stateless too. Built-in modules belong to one process.
  let previousSize: number;
  do {
    previousSize = stateless.size;
    for (const [index, { staticImports, imports }] of stateless) {
      const importsState = staticImports.some(
        (name) => name !== BUNDLE_IMPORT && !stateless.has(imports.get(name)),
      );
      if (importsState) stateless.delete(index);
    }
  } while (stateless.size < previousSize);

  return modules.map((module, index) => (stateless.has(index) ? markStateless(module) : module));
}

/** Makes the module return its classes, because a program can reach even unexported ones through their instances. */
function markStateless(module: CompiledModule): CompiledModule {
  const names = module.code.match(CLASS_NAME) ?? [];
  const classes = names.map((name) => `typeof ${name} === "function" && ${name}`);
  return { ...module, isStateless: true, code: `${module.code}\n;return [${classes.join(", ")}];` };
}
