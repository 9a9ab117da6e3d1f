/**
 * Records the part that a run decided. The file goes in the run's folder, for `glomers check` and the HTML
 * report.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type PassedPart, type StoredPart, toPartFile } from "@gossip-glomers/engine/stored";

export function writePartFile(folder: string, part: StoredPart | PassedPart): void {
  const { path, content } = toPartFile(part);
  try {
    writeFileSync(join(folder, path), content);
  } catch {
    // Ignore write errors, such as a full disk, so that the part still gets its verdict.
  }
}
