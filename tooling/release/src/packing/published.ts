/** The packages of the workspace that are published, as their manifests describe them. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";

type Exports = Readonly<Record<string, string | { readonly default: string }>>;

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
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
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}

/** Every package below `packages/` and `tooling/` that is not private. */
export function publishedPackages(root: string): readonly { manifest: Manifest; folder: string }[] {
  return ["packages", "tooling"]
    .flatMap((group) => listFolder(join(root, group)).map((name) => join(root, group, name)))
    .filter((folder) => existsSync(join(folder, "package.json")))
    .map((folder) => ({ folder, manifest: readManifest(join(folder, "package.json")) }))
    .filter(({ manifest }) => manifest.private !== true);
}

/**
 * Lists the published packages with a `maelstrom` script. `.ci/solutions` finds the same ones for the
 * workflows.
 */
export function listSolutions(root: string): readonly { manifest: Manifest; folder: string }[] {
  return publishedPackages(root).filter(({ manifest }) => manifest.scripts?.maelstrom !== undefined);
}

export function readManifest(path: string): Manifest {
  return JSON.parse(readFileSync(path, "utf8"));
}
