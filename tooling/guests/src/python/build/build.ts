/** Finds the interpreter and the author's files of a Python program, and checks their syntax. */
import { spawnSync } from "node:child_process";
import { realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { readSources, toUserPath } from "../../files.ts";
import { createUnsupportedError } from "../../unsupported.ts";
import type { PythonProgram } from "../program.ts";
import { BUILD_STEPS_FOLDER } from "../runner.ts";
import { findInterpreter, type Interpreter } from "./interpreter.ts";
import { planPythonStart } from "./start.ts";

/**
 * Neither Maelstrom nor real time starts an executable script among the author's files, so a relative path must not find
 * them here either. A node cannot write, so it needs no folder of its own, and a fixed name keeps its trace the same.
 */
const NEUTRAL_DIRECTORY = "/";

export interface PythonBuildOptions {
  readonly directory: string;
  /** The variables that the program gets in addition to ours. They may select its interpreter. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Takes the place of the interpreter that the program would have had. */
  readonly interpreter?: string;
}

/** The output of `list_sources.py`. */
type SourceList =
  | { readonly paths: readonly string[] }
  | { readonly error: { path: string; line: number; message: string; text: string } };

/**
 * @param path - absolute
 * @throws {InvalidValue} for a syntax error, and its subclass `NeedsRealTime` if the runner does not support the interpreter
 */
export function buildPythonProgram(
  path: string,
  args: readonly string[],
  options: PythonBuildOptions,
): PythonProgram {
  const { env = {} } = options;
  const planned = planPythonStart(relative(options.directory, path), options.directory);
  const start = { ...planned, interpreter: options.interpreter ?? planned.interpreter };
  const interpreter = findInterpreter(path, start, options.directory, env);

  // Python resolves the links in `sys.path[0]`, and so in the paths of the files that it imports.
  const directory = realpathSync(options.directory);
  const script = join(realpathSync(dirname(path)), basename(path));
  const { moduleName } = start;
  const firstFolder = moduleName === null ? dirname(realpathSync(path)) : directory;
  const folders = listImportFolders(firstFolder, directory);
  const paths = listSources(script, folders, interpreter, directory);
  const importedPaths = paths.filter((file) => file !== script);
  const containsImports = (folder: string): boolean => importedPaths.every((file) => isBelow(file, folder));
  return {
    language: "python",
    interpreter: interpreter.executable,
    version: interpreter.version,
    environment: interpreter.environment,
    entry: moduleName === null ? { kind: "script", path: script } : { kind: "module", name: moduleName },
    args,
    directory,
    workingDirectory: planned.interpreter === null ? NEUTRAL_DIRECTORY : directory,
    root: folders.find(containsImports) ?? firstFolder,
    sources: readSources(paths, directory),
  };
}

/** A node in a folder for each challenge often adds a folder above it to its path, for a library that all share. */
function listImportFolders(firstFolder: string, directory: string): readonly string[] {
  const folders = [firstFolder];
  for (let folder = firstFolder; isBelow(folder, directory); folder = dirname(folder))
    folders.push(dirname(folder));
  return folders;
}

function isBelow(path: string, folder: string): boolean {
  return path !== folder && path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

function listSources(
  script: string,
  folders: readonly string[],
  { executable, version }: Interpreter,
  directory: string,
): readonly string[] {
  const args = ["-I", "-S", "-B", join(BUILD_STEPS_FOLDER, "list_sources.py"), script, ...folders];
  const { status, stdout } = spawnSync(executable, args, { encoding: "utf8" });
  if (status !== 0) throw createUnsupportedError(`Virtual time cannot read the program with ${executable}.`);
  const list: SourceList = JSON.parse(stdout);
  if ("paths" in list) return list.paths;
  const { path, line, message, text } = list.error;
  const lines = [
    `Must compile with Python ${version}:`,
    `${toUserPath(path, directory)}:${line}: ${message}`,
  ];
  if (text !== "") lines.push(`    ${text}`);
  throw new InvalidValue(lines.join("\n"));
}
