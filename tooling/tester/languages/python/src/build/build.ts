/** Finds a Python program's interpreter and source files, and checks their syntax. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { CompileError, type Diagnostic } from "@gossip-glomers/host/compile-error";
import { readSources } from "@gossip-glomers/host/files/read-sources";
import { createUnsupportedError } from "@gossip-glomers/host/unsupported";
import type { PythonProgram } from "../program.ts";
import { BUILD_STEPS_FOLDER } from "../runner.ts";
import { compileEditedFiles } from "./compile-ahead.ts";
import { findInterpreter, type Interpreter } from "./interpreter.ts";
import { runStep, type StepResult } from "./run-step.ts";
import { planPythonStart } from "./start.ts";

/**
 * The working directory for executable scripts. It lies outside the project, as on Maelstrom and in real
 * time, so relative paths do not find project files. All nodes can share the directory, because they cannot
 * write files. A fixed path keeps traces reproducible.
 */
const NEUTRAL_DIRECTORY = "/";

export interface PythonBuildOptions {
  readonly directory: string;
  /** Extra environment variables, which may affect the choice of interpreter. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Overrides the detected interpreter. */
  readonly interpreter?: string;
}

/** The output of `list_sources.py`. */
type SourceList = Sources | { readonly error: Diagnostic };

interface Sources {
  readonly paths: readonly string[];
  readonly firstPackage: PackageImport | null;
}

/** An import that can succeed only if its package is installed. */
interface PackageImport extends Omit<Diagnostic, "message"> {
  readonly name: string;
}

/**
 * The latest build of each script, by path. Watch mode rebuilds repeatedly, nearly always with the same
 * interpreter.
 */
const latestBuilds = new Map<string, { readonly program: PythonProgram; readonly installation: string }>();

/**
 * @param path - absolute
 * @throws {CompileError} for a syntax error or a missing package
 * @throws {NeedsRealTime} if the runner does not support the interpreter
 */
export async function buildPythonProgram(
  path: string,
  args: readonly string[],
  options: PythonBuildOptions,
): Promise<PythonProgram> {
  const { env = {} } = options;
  const planned = planPythonStart(relative(options.directory, path), options.directory);
  const start = { ...planned, interpreter: options.interpreter ?? planned.interpreter };

  // Resolve symlinks, as Python does for `sys.path[0]` and therefore for imported files.
  const directory = realpathSync(options.directory);
  const script = join(realpathSync(dirname(path)), basename(path));
  const { moduleName } = start;
  const firstFolder = moduleName === null ? dirname(realpathSync(path)) : directory;
  const folders = listImportFolders(firstFolder, directory);

  // Finding the interpreter is slow behind a shim such as pyenv's. Meanwhile, start the other steps
  // speculatively with the previous build's interpreter.
  const probe = findInterpreter(path, start, options.directory, env);
  const latest = latestBuilds.get(path);
  const earlyListing = latest && runListing(latest.program.interpreter, script, folders);
  const earlyFiles = latest && compileEditedFiles({ ...latest.program, env });
  const interpreter = await probe;
  const { installation } = interpreter;
  const isSame = installation === latest?.installation;
  const listing = (isSame && earlyListing) || runListing(interpreter.executable, script, folders);

  const { paths, firstPackage } = readListing(await listing, interpreter);
  if (firstPackage !== null) await requirePackage(firstPackage, interpreter, firstFolder, directory);
  const importedPaths = paths.filter((file) => file !== script);
  const containsImports = (folder: string): boolean => importedPaths.every((file) => isBelow(file, folder));
  // A console script imports the user's code from the project around its virtual environment.
  const isConsoleScript = existsSync(join(firstFolder, "../pyvenv.cfg")) && isBelow(firstFolder, directory);
  const program: PythonProgram = {
    language: "python",
    interpreter: interpreter.executable,
    version: interpreter.version,
    environment: interpreter.environment,
    entry: moduleName === null ? { kind: "script", path: script } : { kind: "module", name: moduleName },
    args,
    directory,
    workingDirectory: planned.interpreter === null ? NEUTRAL_DIRECTORY : directory,
    root: isConsoleScript ? directory : (folders.find(containsImports) ?? firstFolder),
    sources: readSources(paths, directory),
    setup: JSON.stringify([installation, listModules(firstFolder)]),
  };
  latestBuilds.set(path, { program, installation });
  return { ...program, compiledFiles: (isSame && (await earlyFiles)) || [] };
}

/**
 * Lists the folder's modules. A fork server's setup depends on this list: if a module shadows a standard
 * module, the server unloads the standard one. See `list_shadowed_modules`.
 */
function listModules(folder: string): readonly string[] {
  return readdirSync(folder).filter(
    (name) => name.endsWith(".py") || existsSync(join(folder, name, "__init__.py")),
  );
}

/**
 * Lists the folder and its ancestors up to `directory`. Projects with a folder per challenge often add a
 * parent to `sys.path` for shared code.
 */
function listImportFolders(firstFolder: string, directory: string): readonly string[] {
  const folders = [firstFolder];
  for (let folder = firstFolder; isBelow(folder, directory); folder = dirname(folder))
    folders.push(dirname(folder));
  return folders;
}

function isBelow(path: string, folder: string): boolean {
  return path !== folder && path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

function runListing(executable: string, script: string, folders: readonly string[]): Promise<StepResult> {
  return runStep(executable, [
    "-I",
    "-S",
    "-B",
    join(BUILD_STEPS_FOLDER, "list_sources.py"),
    script,
    ...folders,
  ]);
}

/**
 * Throws if the package is not installed. `list_sources.py` cannot check this, because it runs with
 * `python -S` and does not see site-packages.
 */
async function requirePackage(
  { name, ...place }: PackageImport,
  { executable, environment }: Interpreter,
  firstFolder: string,
  directory: string,
): Promise<void> {
  const args = ["-B", join(BUILD_STEPS_FOLDER, "find_missing.py"), firstFolder, name];
  const { stdout } = await runStep(executable, args, { cwd: directory, env: environment });
  if (stdout.toString().trim() !== "missing") return;
  const message = `ModuleNotFoundError: No module named '${name}'`;
  throw new CompileError([{ ...place, message }], `If it is a package, install it for ${executable}.`);
}

function readListing({ hasSucceeded, stdout }: StepResult, { executable, version }: Interpreter): Sources {
  if (!hasSucceeded) throw createUnsupportedError(`Virtual time cannot read the program with ${executable}.`);
  const list: SourceList = JSON.parse(stdout.toString());
  if ("paths" in list) return list;
  // Name the version, because the syntax may be valid in a later one.
  throw new CompileError([list.error], `It does not compile with Python ${version}.`);
}
