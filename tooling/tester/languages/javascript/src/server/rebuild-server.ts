/**
 * Builds a server again if it has rewritten one of its own modules, from the files as it loaded them. The build uses the
 * original paths, even for a file that exists only in the copy of the user's folder, because runs use other copies.
 */
import { withFileReader } from "@gossip-glomers/host/files/read-sources";
import { findInCopy, restorePaths } from "@gossip-glomers/host/worker/current-copy";
import type { Resolve } from "../build/module-graph.ts";
import { resolveSpecifier } from "../build/resolve.ts";
import { buildServerProgram } from "./build-server.ts";
import type { LoadedFiles } from "./loaded-files.ts";
import type { ServerProgram } from "./program.ts";

/** @throws {InvalidValue} if a file has a syntax error or an unresolved import */
export async function rebuildServer(program: ServerProgram, files: LoadedFiles): Promise<ServerProgram> {
  const entry = program.modules[0]?.path ?? "";
  const resolveInCopy: Resolve = async (importer, specifier, condition) => {
    const file = await resolveSpecifier(findInCopy(importer), specifier, condition, findInCopy(entry));
    return file === null ? null : restorePaths(file);
  };
  const settings = { directory: program.root.directory, resolveMissing: resolveInCopy };
  const { modules, packageImports, root } = await withFileReader(
    (file) => files.read(findInCopy(file)),
    () => buildServerProgram(entry, program.args, settings),
  );
  return { ...program, modules, packageImports, root };
}
