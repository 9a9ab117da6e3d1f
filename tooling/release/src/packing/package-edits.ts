/** Lists the changes that a package's files need before they are packed. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Edit, relinkPages } from "./packed-pages.ts";
import { publishedPackages, readManifest } from "./published.ts";
import { applyPublishedExports } from "./published-exports.ts";
import { resolveWorkspaceRanges } from "./workspace-ranges.ts";

const root = resolve(import.meta.dirname, "../../../..");

export function listPageEdits(folder: string): readonly Edit[] {
  return relinkPages(root, resolve(folder), readManifest(join(folder, "package.json")));
}

/** Returns the edit that `pnpm pack` makes by itself, and `npm pack` does not. */
export function listManifestEdits(folder: string): readonly Edit[] {
  const path = join(folder, "package.json");
  const original = readManifest(path);
  const workspace = publishedPackages(root).map(({ manifest }) => manifest);
  const published = applyPublishedExports(resolveWorkspaceRanges(original, workspace));
  if (published === original) return [];
  const after = `${JSON.stringify(published, null, 2)}\n`;
  return [{ file: "package.json", before: readFileSync(path, "utf8"), after }];
}
