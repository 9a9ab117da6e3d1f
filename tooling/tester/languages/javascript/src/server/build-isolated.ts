/**
 * Wraps a `server` module into a standalone program, so that each node has its own globals and packages. The
 * entry point is the same launcher that starts the server as a process.
 *
 * Unlike a plain program, a server can read the CLI's environment variables and the machine's files
 * (real-files.ts).
 */
import { realpathSync } from "node:fs";
import { posix, sep } from "node:path";
import { buildWholeProgram } from "../build/build.ts";
import type { BuildSettings } from "../build/build-modules.ts";
import { ModuleGraph } from "../build/module-graph.ts";
import { markStatelessModules } from "../build/stateless-modules.ts";
import { type CompiledModule, type JavaScriptProgram, MACHINE_ROOT } from "../run/program.ts";
import { assertExports } from "./build-server.ts";
import { findOwnLibrary } from "./own-library.ts";

export interface IsolatedServer {
  readonly path: string;
  /** The path of a program that imports the server and runs it. */
  readonly launcher: string;
  /** Returns the launcher's arguments, given the path at which it sees the server. */
  listArguments(server: string): readonly string[];
}

/** @throws {InvalidValue} with the reason and a remedy, if the program cannot run in virtual time */
export async function buildIsolatedServer(
  server: IsolatedServer,
  settings: BuildSettings,
): Promise<JavaScriptProgram> {
  const { directory } = settings;
  const path = realpathSync(server.path);
  const graph = new ModuleGraph(path, { launcher: server.launcher });
  const library = findOwnLibrary(path, "/stdio");
  if (library !== null) graph.add(library);
  const libraryFlags = library === null ? [] : [`--library=${toSeenPath(library)}`];
  const args = [...libraryFlags, ...server.listArguments(toSeenPath(path))];
  const program = await buildWholeProgram(graph, args, settings);
  for (const [index, { isDependency, imports }] of program.modules.entries()) {
    if (!isDependency) assertExports(graph.files[index] ?? "", imports, graph);
  }
  const realFolders = [...program.packageFolders.values()];
  // Look for computed imports only in the server's modules. The launcher has some too, and counting those
  // would load the compilers for every server.
  const serverModules = listReachable(program.modules, graph.files.indexOf(path));
  const mayLackModules = serverModules.some(({ mayComputeSpecifier }) => mayComputeSpecifier);
  return {
    ...program,
    modules: markStatelessModules(program.modules, graph, listReachable(program.modules, 0)),
    ...(mayLackModules && { lateRoot: graph.getRoot(directory) }),
    packageFolders: new Map(realFolders.map((folder) => [toSeenPath(folder), folder])),
    machine: { directory, programDirectory: toSeenPath(graph.folder), variables: { ...process.env } },
  };
}

function listReachable(modules: readonly CompiledModule[], start: number): readonly CompiledModule[] {
  const indexes = new Set([start]);
  // The loop also visits the indexes that it adds.
  for (const index of indexes) {
    const module = modules[index];
    if (module === undefined) continue;
    for (const next of [...module.imports.values(), ...module.requires.values()]) indexes.add(next);
  }
  return modules.filter((_, index) => indexes.has(index));
}

function toSeenPath(realPath: string): string {
  return posix.join(MACHINE_ROOT, realPath.replaceAll(sep, "/"));
}
