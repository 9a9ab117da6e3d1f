import { statSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { withProject } from "./build.ts";

/**
 * Lists the folders and files in which an edit can change a Go program: its packages outside the module cache,
 * and its go.mod, go.sum and go.work. Some may not exist. The digests of passes that earlier releases have stored
 * depend on this list.
 *
 * @param path - as for `buildGoProgram`
 */
export async function listGoWatchPaths(path: string): Promise<string[]> {
  try {
    return await withProject(path, async ({ toolchain, invocation }, packages) => {
      const { GOMOD = "", GOWORK = "", GOMODCACHE = "" } = toolchain.settings;
      const paths = new Set([invocation.directory]);
      for (const { Dir } of packages) {
        if (Dir !== undefined && !Dir.startsWith(GOMODCACHE + sep)) paths.add(Dir);
      }
      if (GOMOD.endsWith("go.mod")) paths.add(GOMOD).add(join(dirname(GOMOD), "go.sum"));
      if (GOWORK.endsWith(".work")) paths.add(GOWORK);
      return [...paths];
    });
  } catch (error) {
    if (!(error instanceof InvalidValue)) throw error;
    // The test reports the problem. Its usual cause is one of these files, which does not parse.
    const folders = listAncestors(statSync(path).isDirectory() ? path : dirname(path));
    return folders.flatMap((folder) => [join(folder, "go.mod"), join(folder, "go.work")]);
  }
}

function listAncestors(folder: string): string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...listAncestors(parent)];
}
