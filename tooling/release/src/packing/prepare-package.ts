/**
 * Prepares the package in the current folder for packing, by rewriting the links in its docs. `--manifest`
 * also edits package.json. `--restore` undoes the edits, and `--keep` makes them permanent.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { type Edit, relinkPages } from "./packed-pages.ts";
import { publishedPackages, readManifest } from "./published.ts";
import { applyPublishedExports } from "./published-exports.ts";
import { resolveWorkspaceRanges } from "./workspace-ranges.ts";

/** npm does not pack `node_modules`, and git ignores it. */
const BACKUP_PATH = "node_modules/.before-packing.json";

const root = resolve(import.meta.dirname, "../../../..");

// Undo any edits that a failed pack left behind.
restoreFiles();
if (!process.argv.includes("--restore")) editFiles();

function editFiles(): void {
  const original = readManifest("package.json");
  const edits = [...relinkPages(root, process.cwd(), original)];
  const workspace = publishedPackages(root).map(({ manifest }) => manifest);
  const resolved = applyPublishedExports(resolveWorkspaceRanges(original, workspace));
  if (process.argv.includes("--manifest") && resolved !== original) {
    const after = `${JSON.stringify(resolved, null, 2)}\n`;
    edits.push({ file: "package.json", before: readFileSync("package.json", "utf8"), after });
  }
  if (!process.argv.includes("--keep")) writeFileSync(BACKUP_PATH, JSON.stringify(edits));
  for (const { file, after } of edits) writeFileSync(file, after);
}

/** Undoes the edits, except in files that have been modified since. */
function restoreFiles(): void {
  if (!existsSync(BACKUP_PATH)) return;
  const edits: readonly Edit[] = JSON.parse(readFileSync(BACKUP_PATH, "utf8"));
  for (const { file, before, after } of edits) {
    if (existsSync(file) && readFileSync(file, "utf8") === after) writeFileSync(file, before);
  }
  rmSync(BACKUP_PATH);
}
