/** Reads the shrunk version of a stored run. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import { readJudgedRun } from "@gossip-glomers/engine/stored";
import { disk } from "@gossip-glomers/trace/store";

/** The subfolder of a run that contains its shrunk version. */
export const SHRUNK_FOLDER = "shrunk";

export function readShrunkRun(runPath: string): JudgedRun | null {
  const folder = join(runPath, SHRUNK_FOLDER);
  try {
    return existsSync(folder) ? readJudgedRun(folder, disk) : null;
  } catch {
    // An unreadable shrunk run must not break the original run's report.
    return null;
  }
}
