/**
 * Builds a JavaScript or TypeScript program for virtual time by compiling every imported module to CommonJS.
 * The build runs no user code and writes only to our cache.
 */
import { realpathSync } from "node:fs";
import { posix, relative, sep } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { type JavaScriptProgram, type OtherRuntime, PROGRAM_DIRECTORY } from "../run/program.ts";
import { type BuildSettings, buildModules } from "./build-modules.ts";
import { checkReadFiles } from "./check-read-files.ts";
import { checkRequires } from "./check-requires.ts";
import { deferToRuntime } from "./defer-to-runtime.ts";
import { ModuleGraph } from "./module-graph.ts";

/** A program that mentions none of these cannot receive a message. */
const READS_STDIN = /stdin|\bread(File)?Sync\b|\bread\)?\s*\(\s*0\b|\bfd:\s*0\b/i;

/**
 * If both patterns match, we assume that the code reads stdin synchronously. A false positive only costs
 * time.
 */
const SYNCHRONOUS_READ = /\bread(File)?Sync\b/;
const STDIN_AS_FILE = /\bread(File)?Sync\)?\s*\(\s*(0\b|[^,)]*stdin)|stdin\.(fd|readSync)\b|\/dev\/stdin/i;

/** Matches other ways to read stdin: `prompt` in Deno and Bun, and iterating over `console` in Bun. */
const READS_CONSOLE = /\bprompt\(|\bof console\b|\bconsole\[Symbol/;

/** @throws {InvalidValue} with the reason and a remedy, if the program cannot run in virtual time */
export async function buildJavaScriptProgram(
  path: string,
  args: readonly string[],
  settings: BuildSettings,
  otherRuntime: OtherRuntime | null = null,
  env: Readonly<Record<string, string>> = {},
): Promise<JavaScriptProgram> {
  const { directory } = settings;
  const graph = new ModuleGraph(realpathSync(path));
  if (otherRuntime === null) {
    const program = await buildWholeProgram(graph, args, settings);
    if (graph.lacksRequired && !("NODE_PATH" in env || "NODE_OPTIONS" in env))
      await checkRequires(program.modules, graph.files);
    return allowLateModules(program, graph, directory);
  }
  graph.otherRuntime = otherRuntime;
  try {
    const program = await buildWholeProgram(graph, args, settings);
    if (otherRuntime.usesApi) checkReadFiles(program, otherRuntime, directory);
    return { ...allowLateModules(program, graph, directory), otherRuntime };
  } catch (error) {
    throw deferToRuntime(error, otherRuntime, directory);
  }
}

function allowLateModules(
  program: JavaScriptProgram,
  graph: ModuleGraph,
  directory: string,
): JavaScriptProgram {
  const mayLackModules = graph.lacksRequired || program.modules.some((module) => module.mayComputeSpecifier);
  return mayLackModules ? { ...program, lateRoot: graph.getRoot(directory) } : program;
}

/** The graph's first file is the entry point. */
export async function buildWholeProgram(
  graph: ModuleGraph,
  args: readonly string[],
  settings: BuildSettings,
): Promise<JavaScriptProgram> {
  const modules = await buildModules(graph, settings);
  if (!modules.some(({ code }) => READS_STDIN.test(code) || READS_CONSOLE.test(code))) {
    throw new InvalidValue(
      "Must export a function `server` that takes a Node, as in `export function server(node) { … }`, " +
        "or be a program that reads messages from stdin",
    );
  }
  const ownFiles = graph.files.filter((_, index) => modules[index]?.isDependency === false);
  return {
    language: "javascript",
    modules,
    args,
    sources: graph.readTexts(ownFiles, settings.directory),
    packageFolders: mapPackageFolders(graph),
    mayBlock: modules.some(({ code }) => SYNCHRONOUS_READ.test(code) && STDIN_AS_FILE.test(code)),
  };
}

function mapPackageFolders(graph: ModuleGraph): Map<string, string> {
  const folders = new Map<string, string>();
  for (const realFolder of new Set(graph.files.map((file) => graph.scopes.findFolder(file)))) {
    const path = relative(graph.folder, realFolder).replaceAll(sep, "/");
    folders.set(posix.join(PROGRAM_DIRECTORY, path), realFolder);
  }
  return folders;
}
