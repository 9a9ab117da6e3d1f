/**
 * Stores a run's caveat (see `describeRealModulesCaveat`) in its folder, so that a later command can render
 * the run's page with it.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { SavedFile } from "@gossip-glomers/trace";

const CAVEAT_FILE = "caveat.txt";

export function toCaveatFile(caveat: string): SavedFile {
  return { path: CAVEAT_FILE, content: Buffer.from(`${caveat}\n`) };
}

export function readCaveatFile(folder: string): string | null {
  const path = join(folder, CAVEAT_FILE);
  return existsSync(path) ? readFileSync(path, "utf8").trim() : null;
}
