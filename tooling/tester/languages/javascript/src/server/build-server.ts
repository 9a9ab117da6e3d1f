/**
 * Builds a module that exports `server`. Nothing is run.
 *
 * Node.js evaluates a module only once, and never frees it. We therefore compile the user's modules to
 * functions, like those of a standalone program, and each node calls them. We leave packages to Node.js,
 * because they may be large or native. That also keeps a single copy of their classes.
 */

import { realpathSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { adviseOnImport } from "@gossip-glomers/engine";
import { CompileError } from "@gossip-glomers/host/compile-error";
import { type BuildSettings, buildModules } from "../build/build-modules.ts";
import { locateImport } from "../build/compile-errors.ts";
import { listLocalExports } from "../build/hoist-exports.ts";
import { listImportedNames, mapImportedNames } from "../build/imported-names.ts";
import { ModuleGraph, type Resolve } from "../build/module-graph.ts";
import { findProgramFolder, isInSiblingPackage, readManifest } from "../build/program-folder.ts";
import { resolveUrl } from "../build/resolve.ts";
import { isModuleFile, type SourceFile } from "../build/source-file.ts";
import { isTypeScript } from "../compile/file-kinds.ts";
import { type BuildRoot, type CompiledModule, describeMissingExport, findOrigin } from "../run/program.ts";
import { inspectModule } from "./inspect-module.ts";
import type { PackageImport, ServerProgram } from "./program.ts";
import { isUserFile } from "./sender-locator.ts";

/**
 * The packages that contain our library. `glomers` bundles it for our solutions. A workspace links these
 * packages, so they need not be in `node_modules`.
 */
const LIBRARY_PACKAGES: ReadonlySet<unknown> = new Set([
  "glomers",
  "@gossip-glomers/protocol",
  "@gossip-glomers/kv-client",
]);

interface ServerSettings extends BuildSettings {
  /** Finds a file that the server has generated. */
  readonly resolveMissing?: Resolve;
}

/** @throws {InvalidValue} with the reason and a remedy, if a file has a syntax error or an unresolved import */
export async function buildServerProgram(
  path: string,
  args: readonly string[],
  settings: ServerSettings,
): Promise<ServerProgram> {
  const { directory, resolveMissing } = settings;
  const entry = realpathSync(path);
  const folder = findProgramFolder(entry);
  const graph = new ModuleGraph(entry, { isExternal: (file) => isPackageFile(file, folder), resolveMissing });
  const isBuild = (file: string): boolean => graph.sources.get(file)?.texts !== undefined;
  const hasSource = (file: string): boolean => isBuild(file) || isOwnFile(file, { entry, folder });
  const modules = (await buildModules(graph, settings)).map((module): CompiledModule => {
    const file = join(folder, module.path);
    const source = graph.sources.get(file);
    const unresolved = module.staticImports.filter((specifier) => !module.imports.has(specifier));
    const checked = source && { ...module, importedNames: mapImportedNames(source, unresolved) };
    return toServerModule(checked ?? module, file, hasSource(file));
  });
  const packageImports: PackageImport[] = [];
  for (const module of modules) {
    assertExports(module.path, module.imports, graph);
    packageImports.push(...(await listPackageImports(module, graph)));
  }
  const sources = graph.readTexts(graph.files.filter(hasSource), directory);
  const root = { folder, directory, otherFiles: [...sources.keys()] };
  const uses = findUses(modules, packageImports.filter(isLibraryImport), graph);
  const hasRealFiles = uses.unshareable !== undefined;
  return {
    language: "server",
    isServerModule: true,
    hasRealFiles,
    modules,
    packageImports,
    args,
    sources,
    root,
    uses,
  };
}

/** Whether the user wrote the file. If the entry point is a package or build output, no file counts. */
export function isOwnFile(file: string, { entry, folder }: Pick<BuildRoot, "entry" | "folder">): boolean {
  return [entry, file].every((path) =>
    isUserFile(path, isInSiblingPackage(path, folder) ? findProgramFolder(path) : folder),
  );
}

/** @param file - the module's absolute path */
export function toServerModule(module: CompiledModule, file: string, hasSource: boolean): CompiledModule {
  // Node.js treats any file with `import` or `export` as an ES module.
  const format = module.format === "transpiled" ? "module" : module.format;
  return { ...module, path: file, format, isDependency: !hasSource };
}

function findUses(
  modules: readonly CompiledModule[],
  libraryImports: readonly PackageImport[],
  graph: ModuleGraph,
): ServerProgram["uses"] {
  let uses: ServerProgram["uses"] = {};
  for (const module of modules) {
    const source = graph.sources.get(module.path);
    if (source === undefined) continue;
    const found = inspectModule(source.code, (specifier) => {
      if (module.imports.has(specifier)) return "own";
      return libraryImports.some((each) => each.specifier === specifier) ? "library" : "other";
    });
    // CommonJS needs isolation, because a forgotten `let` creates a global in sloppy mode.
    if (module.format === "commonjs") found.unshareable ??= { name: "CommonJS", line: 1 };
    for (const [kind, { name, line }] of Object.entries(found)) {
      const origin = findOrigin(module, line) ?? { file: module.userPath, line };
      uses = { [kind]: { name, file: origin.file, line: origin.line }, ...uses };
    }
  }
  return uses;
}

function isLibraryImport({ url }: PackageImport): boolean {
  if (!url.startsWith("file:")) return false;
  return LIBRARY_PACKAGES.has(readManifest(fileURLToPath(url)).name);
}

/** @param programFolder - the folder of the entry point's package */
export function isPackageFile(file: string, programFolder: string): boolean {
  const packageFolder = findProgramFolder(file);
  // Compile TypeScript and JSON ourselves. Node.js rejects TypeScript in `node_modules`, and needs an import
  // attribute for JSON.
  if (packageFolder === programFolder || isTypeScript(file) || file.endsWith(".json")) return false;
  if (file.split(sep).includes("node_modules")) return true;
  const isBuilt = relative(packageFolder, file).startsWith(`dist${sep}`);
  return isBuilt && LIBRARY_PACKAGES.has(readManifest(file).name);
}

async function listPackageImports(module: CompiledModule, graph: ModuleGraph): Promise<PackageImport[]> {
  const source = graph.sources.get(module.path);
  if (source === undefined) return [];
  const imports: PackageImport[] = [];
  for (const specifier of new Set(source.imports.map(({ n }) => n))) {
    if (specifier === undefined || module.imports.has(specifier)) continue;
    const url = await resolveUrl(module.path, specifier);
    if (url === null || isCompiledOnDemand(url, graph.folder)) continue;
    imports.push({
      importer: module.path,
      specifier,
      url,
      isDynamic: !module.staticImports.includes(specifier),
    });
  }
  return imports;
}

/** The build omits a file that is imported with a query, such as `./a.js?v=1`. See `late-scripts.ts`. */
function isCompiledOnDemand(url: string, programFolder: string): boolean {
  if (!url.startsWith("file:") || !url.includes("?")) return false;
  const file = fileURLToPath(url);
  return isModuleFile(file) && !isPackageFile(file, programFolder);
}

/**
 * Throws if an imported name is not exported. Compiled code would otherwise get `undefined`, and fail
 * obscurely later.
 */
export function assertExports(file: string, imports: CompiledModule["imports"], graph: ModuleGraph): void {
  const source = graph.sources.get(file);
  for (const [specifier, index] of imports) {
    const target = graph.sources.get(graph.files[index] ?? "");
    if (source === undefined || target === undefined) continue;
    const missing = listImportedNames(source, specifier).find((name) => !mayExport(target, name));
    if (missing === undefined) continue;
    const message = describeMissingExport(specifier, missing);
    const place = locateImport(file, specifier, missing);
    throw new CompileError([{ ...place, message: adviseOnImport(message) ?? message }]);
  }
}

function mayExport({ hasEsSyntax, exportedNames, code }: SourceFile, name: string): boolean {
  if (!hasEsSyntax || exportedNames.includes(name) || /\bexport\s*\*/.test(code)) return true;
  // The lexer overlooks `b` in `export const a = 1, b = 2`.
  return listLocalExports(code).includes(name);
}
