/** Edits a package's files while it is packed, and restores them afterwards. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Edit } from "./packed-pages.ts";

/** npm does not pack `node_modules`, and git ignores it. */
const BACKUP_PATH = "node_modules/.before-packing.json";

export function applyTemporarily(folder: string, edits: readonly Edit[]): void {
  writeFileSync(join(folder, BACKUP_PATH), JSON.stringify(edits));
  for (const { file, after } of edits) writeFileSync(join(folder, file), after);
}

/** Undoes the edits, except in files that have been modified since. */
export function undoEdits(folder: string): void {
  const backup = join(folder, BACKUP_PATH);
  if (!existsSync(backup)) return;
  const edits: readonly Edit[] = JSON.parse(readFileSync(backup, "utf8"));
  for (const { file, before, after } of edits) {
    const path = join(folder, file);
    if (existsSync(path) && readFileSync(path, "utf8") === after) writeFileSync(path, before);
  }
  rmSync(backup);
}
