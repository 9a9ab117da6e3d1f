import { statSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { withProject } from "./build.ts";

/**
 * Lists the paths to watch for a Go program: its packages outside the module cache, go.mod, go.sum and
 * go.work. Some may not exist. Changing this list invalidates the pass digests stored by earlier releases.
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
    // The test will report the error. Watch go.mod and go.work, because a parse error there is the usual
    // cause.
    const folders = listAncestors(statSync(path).isDirectory() ? path : dirname(path));
    return folders.flatMap((folder) => [join(folder, "go.mod"), join(folder, "go.work")]);
  }
}

function listAncestors(folder: string): string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...listAncestors(parent)];
}
