import type { Manifest } from "./published.ts";

const WORKSPACE_RANGE = "workspace:^";

/**
 * Replaces each `workspace:^` range that a consumer would have to install with a version range, as
 * `pnpm pack` does. `npm pack` leaves these ranges in the tarball, which then cannot be installed.
 */
export function resolveWorkspaceRanges(manifest: Manifest, workspace: readonly Manifest[]): Manifest {
  let resolved = manifest;
  for (const field of ["dependencies", "peerDependencies"] as const) {
    for (const { name, version } of workspace) {
      if (resolved[field]?.[name] !== WORKSPACE_RANGE) continue;
      resolved = { ...resolved, [field]: { ...resolved[field], [name]: `^${version}` } };
    }
  }
  return resolved;
}
