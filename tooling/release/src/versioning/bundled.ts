/** Finds the packages of the workspace whose code ends up in another package's published files. */
import type { Package } from "@manypkg/get-packages";

/** These packages only build, test and release the others. */
const TOOL_PACKAGES = ["config", "fault-scenarios", "release", "test-utils"].map(
  (name) => `@gossip-glomers/${name}`,
);

/** Lists a package itself, and the packages that it bundles, directly or through others. */
export function listContents(published: Package, workspace: readonly Package[]): readonly Package[] {
  // Only packages with a `bin` bundle their dependencies. Libraries import dependencies at run time.
  if (!("bin" in published.packageJson)) return [published];
  const contents = new Set([published]);
  // The iteration also visits the packages that it adds.
  for (const { packageJson, relativeDir } of contents) {
    // The tooling bundles its development dependencies. In `packages/`, only tests import them.
    const bundledDevDependencies = relativeDir.startsWith("tooling") ? packageJson.devDependencies : {};
    const { dependencies, peerDependencies } = packageJson;
    const names = Object.keys({ ...dependencies, ...peerDependencies, ...bundledDevDependencies });
    for (const candidate of workspace) {
      const { name } = candidate.packageJson;
      if (names.includes(name) && !TOOL_PACKAGES.includes(name)) contents.add(candidate);
    }
  }
  return [...contents];
}
