import { statSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { withProject } from "./build.ts";

/**
 * Lists the paths to watch for a Go program: go.mod, go.sum, go.work, and its packages outside the module
 * cache. Some may not exist. Earlier releases stored a digest of these files for each passed part. Changing
 * this list invalidates those digests.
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
    // The project failed to load, and the test will report why. The usual cause is a parse error in go.mod or
    // go.work, so watch those files.
    const folders = listAncestors(statSync(path).isDirectory() ? path : dirname(path));
    return folders.flatMap((folder) => [join(folder, "go.mod"), join(folder, "go.work")]);
  }
}

function listAncestors(folder: string): string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...listAncestors(parent)];
}
