/** Writes why a row did not pass into the folder of its run, for `glomers check` and the page. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROW_FILE, type StoredRow } from "@gossip-glomers/engine/stored";

export function writeRowFile(folder: string, row: StoredRow): void {
  try {
    writeFileSync(join(folder, ROW_FILE), `${JSON.stringify(row)}\n`);
  } catch {
    // The disk is full. The row still gets its verdict.
  }
}
