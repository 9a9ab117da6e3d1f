/** Decides whether a package has changed in a way that can reach its users. */
import type { Package } from "@manypkg/get-packages";
import { runGit, tryGit } from "./git.ts";

type Manifest = Package["packageJson"];

/** Git pathspecs within a package's folder, for the files that no build reads. */
const UNBUILT_FILES = [
  "*.md",
  "docs/**",
  "test/**",
  "bench/**",
  "vitest.config.ts",
  "**/*.test.*",
  "**/*.bench.*",
  "**/*.fixture.*",
];

export function hasChangedSince(
  root: string,
  { relativeDir, packageJson }: Package,
  commit: string,
): boolean {
  const excluded = [...UNBUILT_FILES, "package.json"].map((glob) => `:(exclude,glob)${relativeDir}/${glob}`);
  if (runGit(root, ["diff", "--name-only", commit, "--", relativeDir, ...excluded]) !== "") return true;
  const oldManifest = tryGit(root, ["show", `${commit}:${relativeDir}/package.json`]);
  if (oldManifest === null) return true;
  // The manifests are compared as text, because the order of conditions in `exports` matters.
  return serializeShippedFields(JSON.parse(oldManifest)) !== serializeShippedFields(packageJson);
}

/**
 * Serializes a manifest without the version ranges that Dependabot bumps, because those ranges never affect a
 * user's install. They include a private package's dependency ranges: the package is bundled, so the lockfile
 * decides which versions ship.
 */
function serializeShippedFields(manifest: Manifest): string {
  const shipped = { ...manifest, devDependencies: undefined };
  if (manifest.private !== true) return JSON.stringify(shipped);
  return JSON.stringify({ ...shipped, dependencies: Object.keys(manifest.dependencies ?? {}) });
}
