/**
 * Records the part that a run decided. The file goes in the run's folder, for `glomers check` and the HTML
 * report.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { PART_FILE, type PassedPart, type StoredPart } from "@gossip-glomers/engine/stored";

export function writePartFile(folder: string, part: StoredPart | PassedPart): void {
  try {
    writeFileSync(join(folder, PART_FILE), `${JSON.stringify(part)}\n`);
  } catch {
    // Ignore write errors, such as a full disk, so that the part still gets its verdict.
  }
}
