import { dirname, join } from "node:path";
import { cacheFolder, homeFolder } from "@gossip-glomers/maelstrom";

/** Returns the folder for built executables, which is beside Maelstrom's in the user's cache. */
export function locateBuildCache(env: NodeJS.ProcessEnv): string {
  return join(dirname(cacheFolder({ env, platform: process.platform, home: homeFolder() })), "programs");
}
