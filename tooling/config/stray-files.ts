/** Lists and copies folders of the checkout without the stray files that Finder and editors leave in them. */
import { cpSync, readdirSync } from "node:fs";
import { basename } from "node:path";

/** `.gitignore` lists the same names. */
const STRAY_NAMES: readonly RegExp[] = [
  /^\.DS_Store$/, // Finder's view settings
  /^\._/, // macOS's extended attributes, in an archive or on another file system
  /^\..*\.sw[a-p]$/, // Vim's swap files
  /^\.#|^#.*#$/, // Emacs's lock and auto-save files
  /~$/, // backups
];

export function isStrayFile(path: string): boolean {
  const name = basename(path);
  return STRAY_NAMES.some((pattern) => pattern.test(name));
}

/** Returns paths relative to the folder, as `readdirSync` does. */
export function listFolder(folder: string | URL, { recursive = false } = {}): string[] {
  return readdirSync(folder, { recursive, encoding: "utf8" }).filter((path) => !isStrayFile(path));
}

/** @param isWanted - receives each source path */
export function copyFolder(from: string, to: string, isWanted: (path: string) => boolean = () => true): void {
  cpSync(from, to, { recursive: true, filter: (path) => !isStrayFile(path) && isWanted(path) });
}
