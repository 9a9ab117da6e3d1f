import { dirname, join, sep } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { listAncestors } from "../files.ts";
import { withProject } from "./build.ts";
import { resolveTarget } from "./target.ts";

/**
 * Lists the folders and files in which an edit can change a Go program: its packages outside the module cache,
 * and its go.mod, go.sum and go.work. Some may not exist. An edit can add an import, so call this
 * again after each change.
 *
 * @param path - as for `buildGoProgram`
 */
export async function listGoWatchPaths(path: string): Promise<string[]> {
  const { directory } = resolveTarget(path);
  try {
    return await withProject(path, async ({ toolchain }, packages) => {
      const { GOMOD = "", GOWORK = "", GOMODCACHE = "" } = toolchain.settings;
      const paths = new Set([directory]);
      for (const { Dir } of packages) {
        if (Dir !== undefined && !Dir.startsWith(GOMODCACHE + sep)) paths.add(Dir);
      }
      if (GOMOD.endsWith("go.mod")) paths.add(GOMOD).add(join(dirname(GOMOD), "go.sum"));
      if (GOWORK.endsWith(".work")) paths.add(GOWORK);
      return [...paths];
    });
  } catch (error) {
    if (!(error instanceof InvalidValue)) throw error;
    // The test reports the problem. Its usual cause is a go.mod that does not parse.
    return [directory, ...listAncestors(directory).map((folder) => join(folder, "go.mod"))];
  }
}
