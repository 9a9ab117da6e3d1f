/**
 * Builds a server again after it has been evaluated. The build reads some files from the copy of the user's
 * folder, because the server may have written code or JSON there as it loaded.
 *
 * Runs take place in other copies, so we convert the result back to the original paths.
 */
import { resolve } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { toUserPath } from "@gossip-glomers/host/files/read-sources";
import { restorePaths } from "@gossip-glomers/host/worker/current-copy";
import { createDebugInfo } from "../build/debug-info.ts";
import type { CompiledModule } from "../run/program.ts";
import { buildServerProgram } from "./build-server.ts";
import type { LoadedFiles } from "./loaded-files.ts";
import type { PackageImport, ServerProgram } from "./program.ts";

/** @throws {InvalidValue} if a file has a syntax error or an unresolved import */
export async function rebuildServer(program: ServerProgram, files: LoadedFiles): Promise<ServerProgram> {
  const { args, root } = program;
  const { directory } = root;
  const entry = program.modules[0]?.path ?? "";
  const computedFiles = files.listComputedFiles();
  const relocate = (file: string): string => files.locate(file);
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
  return { ...rest, importer: restorePaths(importer), url: restorePaths(url) };
}
