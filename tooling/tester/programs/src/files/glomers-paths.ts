/**
 * Recognises a glomers clone or installation inside the user's folder, so that we do not mistake our nodes
 * for the user's.
 */
import { existsSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";

/**
 * Identifies a glomers clone in a subfolder. The leading slash prevents a match if the working directory
 * itself is the clone.
 */
const CLONE_MARKER = "/tooling/glomers/package.json";

const PACKAGES = ["protocol", "kv-client", ...new Set(PARTS.map(({ challenge }) => challenge))];

/**
 * The paths in a clone that belong to glomers. We cannot exclude the whole clone, because users also create
 * projects inside it.
 */
const CLONE_CONTENTS = [
  ...PACKAGES.map((name) => `packages/${name}`),
  "tooling",
  "docs",
  "README.md",
  "CONTRIBUTING.md",
  "package.json",
  "glomers",
];

const INSTALLATION = /\/(tooling\/glomers|node_modules\/(glomers|@gossip-glomers))\//;

/**
 * Returns the files and folders that belong to glomers. All input and output paths are relative to `root`.
 */
export function listGlomersPaths(root: string, files: readonly string[]): readonly string[] {
  const markers = files.filter((path) => path.endsWith(CLONE_MARKER));
  const clones = markers.map((path) => path.slice(0, -CLONE_MARKER.length));
  const cloned = clones.flatMap((clone) => CLONE_CONTENTS.map((name) => join(clone, name)));
  return [...cloned, ...files.filter((path) => isInstalledBin(root, path))];
}

/** Detects a link such as `bin/glomers-echo`, created by `npm install --global --prefix .`. */
function isInstalledBin(root: string, path: string): boolean {
  if (!basename(path).startsWith("glomers-")) return false;
  const link = join(root, path);
  return existsSync(link) && INSTALLATION.test(realpathSync(link));
}
