/** Decides whether a package has changed in a way that can reach its users. */
import type { Package } from "@manypkg/get-packages";
import { runGit, tryGit } from "./git.ts";

type Manifest = Package["packageJson"];

/** Match the paths within a package's folder that no build reads. */
const UNBUILT_FILES: readonly RegExp[] = [
  /^[^/]*\.md$/,
  /^(docs|test|bench)\//,
  /^vitest\.config\.ts$/,
  /\.(test|bench|fixture)\.[^/]*$/,
];

/** Returns a function that tells whether a package has changed since a commit. It asks git once per commit. */
export function createChangeDetector(root: string): (candidate: Package, commit: string) => boolean {
  const pathsByCommit = new Map<string, readonly string[]>();
  const listChangedPaths = (commit: string): readonly string[] =>
    runGit(root, ["diff", "--name-only", "--no-renames", "--relative", "-z", commit]).split("\0");

  return ({ relativeDir, packageJson }, commit) => {
    const changedFiles = pathsByCommit
      .getOrInsertComputed(commit, listChangedPaths)
      .filter((path) => path.startsWith(`${relativeDir}/`))
      .map((path) => path.slice(relativeDir.length + 1))
      .filter((file) => !UNBUILT_FILES.some((pattern) => pattern.test(file)));
    if (changedFiles.length === 0) return false;
    if (changedFiles.some((file) => file !== "package.json")) return true;

    const oldManifest = tryGit(root, ["show", `${commit}:${relativeDir}/package.json`]);
    if (oldManifest === null) return true;
    // The manifests are compared as text, because the order of conditions in `exports` matters.
    return serializeShippedFields(JSON.parse(oldManifest)) !== serializeShippedFields(packageJson);
  };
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
