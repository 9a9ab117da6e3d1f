/**
 * A package inherits the changesets of the packages that it bundles or has as peers.
 *
 * Changesets knows nothing of bundling, and gives a dependent only a patch. But a break in a bundled package is a break
 * in the bundle, and so is a peer range that leaves the user's version behind: `npm update` must install neither.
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

/** Lists the inherited changesets that are not among `changesets` yet. */
export function listInheritedChangesets(
  changesets: readonly Changeset[],
  workspace: readonly Package[],
): readonly Changeset[] {
  const ids = new Set(changesets.map(({ id }) => id));
  const originals = changesets.filter(({ id }) => !id.includes(ID_SEPARATOR));
  // A first release has no users to break, and its changelog only says what the package is.
  const heirs = workspace.filter((heir) => heir.packageJson.private !== true && !isUnreleased(heir));
  const inherited: Changeset[] = [];
  for (const heir of heirs) {
    const sources = listSources(heir, workspace);
    for (const original of originals) {
      const changeset = inherit(original, heir, sources);
      if (changeset !== null && !ids.has(changeset.id)) inherited.push(changeset);
    }
  }
  return inherited;
}

function listSources(heir: Package, workspace: readonly Package[]): ReadonlySet<string> {
  const bundled = listContents(heir, workspace).filter((part) => part !== heir);
  const peers = Object.keys(heir.packageJson.peerDependencies ?? {});
  return new Set([...bundled.map(({ packageJson }) => packageJson.name), ...peers]);
}

/** Returns null unless the changeset gives one of the sources a greater bump than the heir. */
function inherit(original: Changeset, heir: Package, sources: ReadonlySet<string>): Changeset | null {
  const { name } = heir.packageJson;
  const changed = original.releases.filter((release) => sources.has(release.name));
  const type = findGreatestBump(changed);
  const ownType = findGreatestBump(original.releases.filter((release) => release.name === name));
  if (BUMPS.indexOf(type) <= BUMPS.indexOf(ownType)) return null;
  const names = changed.map((release) => `\`${release.name}\``).join(", ");
  return {
    id: `${original.id}${ID_SEPARATOR}${basename(heir.dir)}`,
    releases: [{ name, type }],
    summary: `From ${names}: ${original.summary}`,
  };
}

function findGreatestBump(releases: readonly Release[]): Release["type"] {
  return BUMPS.findLast((bump) => releases.some(({ type }) => type === bump)) ?? "none";
}
