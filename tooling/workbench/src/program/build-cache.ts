import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";

export function locateBuildCache(env: NodeJS.ProcessEnv): string {
  // The XDG Base Directory Specification says to ignore a relative path.
  const configured = env.XDG_CACHE_HOME ?? "";
  return join(isAbsolute(configured) ? configured : join(homedir(), ".cache"), "glomers", "programs");
}
