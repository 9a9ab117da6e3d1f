/**
 * Builds a server again after it has been evaluated. The build reads the copy of the user's folder, because the
 * server may have written code or JSON there as it loaded.
 *
 * Each run has another copy, so the result contains the original paths, as the first build does.
 */
import { resolve } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import { findInCopy, restorePaths, restoreUrl } from "@gossip-glomers/host/worker/current-copy";
import { createDebugInfo } from "../build/debug-info.ts";
import type { CompiledModule } from "../run/program.ts";
import { buildServerProgram } from "./build-server.ts";
import type { PackageImport, ServerProgram } from "./program.ts";

/**
 * @param computedFiles - the files that the server has imported by computed paths
 * @throws {InvalidValue} if a file has a syntax error or an unresolved import
 */
export async function rebuildServer(
  program: ServerProgram,
  computedFiles: readonly string[],
): Promise<ServerProgram> {
  const { args, root } = program;
  const { directory } = root;
  const entry = program.modules[0]?.path ?? "";
  // The resolver follows links, so it returns some files in the copy and others by their original paths.
  const relocate = (file: string): string => findInCopy(restorePaths(file));
  const rebuilt = await buildServerProgram(entry, args, { directory, computedFiles, relocate }).catch(
    (error: unknown) => {
      throw error instanceof InvalidValue ? new InvalidValue(restorePaths(error.message)) : error;
    },
  );
  return {
    ...program,
    modules: rebuilt.modules.map((module) => restoreModule(module, directory)),
    packageImports: rebuilt.packageImports.map(restoreImport),
    root: { ...root, otherFiles: rebuilt.root.otherFiles?.map(restorePaths) ?? [] },
  };
}

function restoreModule(module: CompiledModule, directory: string): CompiledModule {
  const path = restorePaths(module.path);
  const origins = module.origins?.map(
    (origin) => origin && { ...origin, file: restorePaths(resolve(directory, origin.file)) },
  );
  return {
    ...module,
    path,
    userPath: toUserPath(path, directory),
    origins: origins?.map((origin) => origin && { ...origin, file: toUserPath(origin.file, directory) }),
    debugInfo: module.debugInfo && createDebugInfo(path, origins),
  };
}

function restoreImport({ importer, url, ...rest }: PackageImport): PackageImport {
  return { ...rest, importer: restorePaths(importer), url: restoreUrl(url) };
}
