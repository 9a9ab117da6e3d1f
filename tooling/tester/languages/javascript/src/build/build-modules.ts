/** Compiles and links every file that a program imports, directly or not. */
import { isBuiltin } from "node:module";
import type { BuildRoot, CompiledModule } from "../run/program.ts";
import { compileCode } from "./compile-code.ts";
import { locateErrors, MissingImportError } from "./compile-errors.ts";
import { createCompileProgress } from "./compile-progress.ts";
import { lexModule } from "./lex-module.ts";
import type { ModuleGraph } from "./module-graph.ts";
import { type CompiledFile, openPackageCache, type PackageCache } from "./package-cache.ts";
import { readJavaScript, readSourceFile, type SourceFile } from "./source-file.ts";
import { buildJsonModule, describeScript, locateModule, type ModuleLocation } from "./unlinked-module.ts";

export interface BuildSettings {
  /** The user's working directory. */
  readonly directory: string;
  /** Tells the user that a slow build is still running. */
  readonly showProgress?: (text: string) => void;
}

interface Build {
  readonly graph: ModuleGraph;
  readonly root: BuildRoot;
  readonly cache: PackageCache | null;
  readonly noteProgress: () => void;
}

/** @throws {InvalidValue} if a file has a syntax error, or imports a module that does not exist */
export async function buildModules(
  graph: ModuleGraph,
  { directory, showProgress = () => {} }: BuildSettings,
  cache: PackageCache | null = openPackageCache(),
): Promise<CompiledModule[]> {
  const noteProgress = createCompileProgress(showProgress);
  const build = { graph, root: graph.getRoot(directory), cache, noteProgress };
  const modules: CompiledModule[] = [];
  try {
    // The loop also visits the files that `buildModule` adds.
    for (const file of graph.files) modules.push(await buildModule(file, build));
    return modules;
  } finally {
    cache?.save();
  }
}

async function buildModule(file: string, build: Build): Promise<CompiledModule> {
  if (file.endsWith(".json")) return buildJsonModule(file, build.root);
  const location = locateModule(file, build.root);
  return location.isDependency
    ? buildDependency(file, location, build)
    : buildOwnModule(file, location, build);
}

async function buildOwnModule(
  file: string,
  location: ModuleLocation,
  { graph, root }: Build,
): Promise<CompiledModule> {
  const source = await readSourceFile(file, { ...root, followsMap: true });
  const module = describeScript(file, location, source, root, graph.scopes);
  const imports = await linkImports(file, source, graph);
  // Fail the build only for missing static imports in user code. Other missing modules fail at run time, as
  // they do in Node.
  for (const specifier of module.staticImports) {
    const exists = imports.has(specifier) || (await graph.canLoadExternally(file, specifier));
    if (!exists) throw new MissingImportError(file, specifier);
  }
  const { required, ...compiled } = await locateErrors(file, root.entry, () => compileCode(module, source));
  return { ...module, ...compiled, imports, requires: await linkRequires(file, required, graph) };
}

async function buildDependency(
  file: string,
  location: ModuleLocation,
  build: Build,
): Promise<CompiledModule> {
  const { graph, root, cache } = build;
  const { scopes } = graph;
  const script = await readJavaScript(file, root);
  function compile(): CompiledFile {
    build.noteProgress();
    const { code, ...lexed } = lexModule(script.code, file);
    const source = { code, ...lexed };
    return { lexed, ...compileCode(describeScript(file, location, source, root, scopes), source) };
  }

  const packageFile = {
    packageFolder: scopes.findFolder(file),
    path: file,
    code: script.code,
    isDeclaredEsModule: scopes.isDeclaredEsModule(file),
    isEmulatedRuntime: root.isEmulatedRuntime,
  };
  const { lexed, required, ...compiled } = await locateErrors(file, root.entry, () =>
    cache === null ? compile() : cache.getOrCompile(packageFile, compile),
  );
  const source = { ...script, ...lexed };
  return {
    ...describeScript(file, location, source, root, scopes),
    ...compiled,
    imports: await linkImports(file, source, graph),
    requires: await linkRequires(file, required, graph),
  };
}

function linkImports(file: string, source: SourceFile, graph: ModuleGraph): Promise<Map<string, number>> {
  graph.sources.set(file, source);
  const imported = source.imports.map(({ n }) => n).filter((specifier) => specifier !== undefined);
  return graph.link(file, imported, "import");
}

async function linkRequires(
  file: string,
  required: readonly string[],
  graph: ModuleGraph,
): Promise<Map<string, number>> {
  const requires = await graph.link(file, required, "require");
  graph.lacksRequired ||= required.some((specifier) => !isBuiltin(specifier) && !requires.has(specifier));
  return requires;
}
