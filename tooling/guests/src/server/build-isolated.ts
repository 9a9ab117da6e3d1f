/**
 * Builds a module that exports `server` as a whole program, of which each node has its own globals and packages. The
 * entry point is the launcher that also starts the server as a process.
 *
 * Unlike a plain program, a server sees the variables and the files of the command, as it does in the shared realm.
 */
import { realpathSync } from "node:fs";
import { posix, sep } from "node:path";
import { buildWholeProgram, ModuleGraph } from "../javascript/build/build.ts";
import { type JavaScriptProgram, MACHINE_ROOT } from "../javascript/run/program.ts";
import { assertExports } from "./build-server.ts";

export interface IsolatedServer {
  readonly path: string;
  /** The files that the server loads, although no string literal names them. */
  readonly computedFiles: readonly string[];
  /** The path of a program that imports the server and runs it. */
  readonly launcher: string;
  /** Returns the launcher's arguments, given the path at which it sees the server. */
  listArguments(server: string): readonly string[];
}

/** @throws {InvalidValue} with the reason and a remedy, if the program cannot run in virtual time */
export async function buildIsolatedServer(
  server: IsolatedServer,
  directory: string,
): Promise<JavaScriptProgram> {
  const path = realpathSync(server.path);
  const graph = new ModuleGraph(path);
  graph.files.unshift(server.launcher);
  for (const file of server.computedFiles) graph.add(file);
  const program = await buildWholeProgram(graph, server.listArguments(toSeenPath(path)), directory);
  for (const [index, { isDependency, imports }] of program.modules.entries()) {
    if (!isDependency) assertExports(graph.files[index] ?? "", imports, graph);
  }
  const realFolders = [...program.packageFolders.values()];
  return {
    ...program,
    packageFolders: new Map(realFolders.map((folder) => [toSeenPath(folder), folder])),
    machine: { directory, programDirectory: toSeenPath(graph.folder), variables: { ...process.env } },
  };
}

function toSeenPath(realPath: string): string {
  return posix.join(MACHINE_ROOT, realPath.replaceAll(sep, "/"));
}
