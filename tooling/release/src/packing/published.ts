/** Lists the packages of the workspace, and those that are published. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { getPackagesSync } from "@manypkg/get-packages";

type Exports = Readonly<
  Record<string, string | { readonly default: string; readonly [condition: string]: string }>
>;

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
  readonly engines?: { readonly node?: string };
  readonly files?: readonly string[];
  readonly repository?: { readonly url: string };
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports?: Exports;
  /**
   * The sources are not published, so these `exports` omit the export condition that resolves to source
   * files.
   */
  readonly publishConfig?: { readonly access?: string; readonly exports?: Exports };
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}

export interface WorkspacePackage {
  readonly manifest: Manifest;
  readonly folder: string;
  /** The folder, relative to the root. */
  readonly path: string;
}

/** Lists the packages that `pnpm-workspace.yaml` selects, without the root. */
export function listPackages(root: string): readonly WorkspacePackage[] {
  return getPackagesSync(root).packages.map(({ dir, relativeDir }) => ({
    manifest: readManifest(join(dir, "package.json")),
    folder: dir,
    path: relativeDir,
  }));
}

export function publishedPackages(root: string): readonly WorkspacePackage[] {
  return listPackages(root).filter(({ manifest }) => manifest.private !== true);
}

/**
 * Lists the published packages with a `maelstrom` script. `.ci/solutions` finds the same ones for the
 * workflows.
 */
export function listSolutions(root: string): readonly WorkspacePackage[] {
  return publishedPackages(root).filter(({ manifest }) => manifest.scripts?.maelstrom !== undefined);
}

export function readManifest(path: string): Manifest {
  return JSON.parse(readFileSync(path, "utf8"));
}
