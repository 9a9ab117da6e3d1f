/**
 * A package inherits the changesets of the packages that it bundles or has as peers.
 *
 * The Changesets tool is unaware of bundling, and gives a dependent only a patch bump. `npm update` would
 * then install two kinds of breaking release: a bundle that contains a breaking change, and a package whose
 * new peer range excludes the user's version.
 */
import { basename } from "node:path";
import type { readChangesets } from "@changesets/read";
import type { Package } from "@manypkg/get-packages";
import { listContents } from "./bundled.ts";
import { isUnreleased } from "./unreleased.ts";

export type Changeset = Awaited<ReturnType<typeof readChangesets>>[number];
type Release = Changeset["releases"][number];

const BUMPS: readonly Release["type"][] = ["none", "patch", "minor", "major"];

/** Separates the id of the original changeset from the folder of the package that inherits it. */
const ID_SEPARATOR = ".inherited-by-";

/**
 * The base id of a changeset that summarizes several patches. It cannot collide with an original changeset's
 * id, because those never contain the separator.
 */
const PATCHES_ID = `patches${ID_SEPARATOR}summary`;

/** Lists the inherited changesets that are not among `changesets` yet. */
export function listInheritedChangesets(
  changesets: readonly Changeset[],
  workspace: readonly Package[],
): readonly Changeset[] {
  const ids = new Set(changesets.map(({ id }) => id));
  const originals = changesets.filter(({ id }) => !id.includes(ID_SEPARATOR));
  // Skip unreleased packages: they have no users to break, and their first changelog entry only describes the
  // package.
  const heirs = workspace.filter((heir) => heir.packageJson.private !== true && !isUnreleased(heir));
  return heirs.flatMap((heir) => inherit(originals, heir, workspace)).filter(({ id }) => !ids.has(id));
}

/**
 * Returns the changesets that `heir` inherits. A changeset is inherited if it gives a bundled or peer package
 * a bigger bump than it gives `heir`.
 */
function inherit(
  originals: readonly Changeset[],
  heir: Package,
  workspace: readonly Package[],
): readonly Changeset[] {
  const sources = listSources(heir, workspace);
  // An heir in `packages/` gets one summary for all patches, because most of a library's release notes do not
  // concern the heir's users. The CLI keeps the full notes, because its users work with the libraries and
  // solutions directly.
  const summarizesPatches = heir.relativeDir.startsWith("packages");
  const inherited: Changeset[] = [];
  const patches: Release[] = [];
  for (const { id, releases, summary } of originals) {
    const changed = releases.filter(({ name }) => sources.has(name));
    const type = findGreatestBump(changed);
    const ownType = findGreatestBump(releases.filter(({ name }) => name === heir.packageJson.name));
    if (BUMPS.indexOf(type) <= BUMPS.indexOf(ownType)) continue;
    if (type === "patch" && summarizesPatches) patches.push(...changed);
    else inherited.push(createChangeset(id, heir, type, `From ${formatNames(changed)}: ${summary}`));
  }
  if (patches.length > 0) {
    inherited.push(createChangeset(PATCHES_ID, heir, "patch", `Update ${formatNames(patches)}.`));
  }
  return inherited;
}

function listSources(heir: Package, workspace: readonly Package[]): ReadonlySet<string> {
  const bundled = listContents(heir, workspace).filter((part) => part !== heir);
  const peers = Object.keys(heir.packageJson.peerDependencies ?? {});
  return new Set([...bundled.map(({ packageJson }) => packageJson.name), ...peers]);
}

function createChangeset(id: string, heir: Package, type: Release["type"], summary: string): Changeset {
  return {
    id: `${id}${ID_SEPARATOR}${basename(heir.dir)}`,
    releases: [{ name: heir.packageJson.name, type }],
    summary,
  };
}

function formatNames(releases: readonly Release[]): string {
  const names = new Set(releases.map(({ name }) => `\`${name}\``));
  return [...names].sort().join(", ");
}

function findGreatestBump(releases: readonly Release[]): Release["type"] {
  return BUMPS.findLast((bump) => releases.some(({ type }) => type === bump)) ?? "none";
}
