import { mkdtempSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

/** Files that replace or add to those on disk for `go build`. Maps absolute paths to contents. */
export type Overlay = ReadonlyMap<string, string>;

/** Writes an overlay into a new folder inside `parentFolder`. Returns the `-overlay` flag to pass to `go`. */
export function writeOverlay(overlay: Overlay, parentFolder: string): string {
  const folder = mkdtempSync(join(parentFolder, "overlay-"));
  const replacements: Record<string, string> = {};
  for (const [index, [path, text]] of [...overlay].entries()) {
    const replacement = join(folder, `${index}-${basename(path)}`);
    writeFileSync(replacement, text);
    replacements[path] = replacement;
  }
  const manifest = join(folder, "overlay.json");
  writeFileSync(manifest, JSON.stringify({ Replace: replacements }));
  return `-overlay=${manifest}`;
}
