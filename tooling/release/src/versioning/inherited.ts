/**
 * A package inherits the version bumps of the packages that it bundles or has as peers.
 *
 * The Changesets tool is unaware of bundling, and gives a dependent only a patch bump. `npm update` would
 * then install two kinds of breaking release: a bundle that contains a breaking change, and a package whose
 * new peer range excludes the user's version.
 *
 * Release notes are not inherited. They stand once, in the changelog of the package that changed, and every
 * heir gets one line that names that package.
 */
import { basename } from "node:path";
import type { readChangesets } from "@changesets/read";
import type { Package } from "@manypkg/get-packages";
import { listContents } from "./bundled.ts";
import { isUnreleased } from "./unreleased.ts";

export type Changeset = Awaited<ReturnType<typeof readChangesets>>[number];
type Release = Changeset["releases"][number];

const BUMPS: readonly Release["type"][] = ["none", "patch", "minor", "major"];

/** Starts the id of an inherited changeset. The folder of the heir follows. */
const ID_PREFIX = "inherited-by-";

/** Lists the inherited changesets that are not among `changesets` yet. Each package gets at most one. */
export function listInheritedChangesets(
  changesets: readonly Changeset[],
  workspace: readonly Package[],
): readonly Changeset[] {
  const ids = new Set(changesets.map(({ id }) => id));
  const originals = changesets.filter(({ id }) => !id.startsWith(ID_PREFIX));
  const inherited: Changeset[] = [];
  for (const heir of workspace) {
    // An unreleased package has no users to break, and its first changelog entry only describes the package.
    if (heir.packageJson.private === true || isUnreleased(heir)) continue;
    const id = ID_PREFIX + basename(heir.dir);
    const changes = listInheritedChanges(originals, heir, workspace);
    if (changes.length === 0 || ids.has(id)) continue;
    const release = { name: heir.packageJson.name, type: findGreatestBump(changes) };
    inherited.push({ id, releases: [release], summary: summarize(changes) });
  }
  return inherited;
}

/** Lists the releases of the heir's bundled and peer packages, unless their changeset bumps the heir as far. */
function listInheritedChanges(
  originals: readonly Changeset[],
  heir: Package,
  workspace: readonly Package[],
): readonly Release[] {
  const sources = listSources(heir, workspace);
  const changes: Release[] = [];
  for (const { releases } of originals) {
    const ownBump = findGreatestBump(releases.filter(({ name }) => name === heir.packageJson.name));
    for (const release of releases) {
      const isGreater = BUMPS.indexOf(release.type) > BUMPS.indexOf(ownBump);
      if (isGreater && sources.has(release.name)) changes.push(release);
    }
  }
  return changes;
}

function summarize(changes: readonly Release[]): string {
  const update = `Update ${formatNames(changes)}.`;
  const breaking = changes.filter(({ type }) => type !== "patch");
  if (breaking.length === 0) return update;
  return `${update} For upgrade steps, see the changelog of ${formatNames(breaking)}.`;
}

function listSources(heir: Package, workspace: readonly Package[]): ReadonlySet<string> {
  const bundled = listContents(heir, workspace).filter((part) => part !== heir);
  const peers = Object.keys(heir.packageJson.peerDependencies ?? {});
  return new Set([...bundled.map(({ packageJson }) => packageJson.name), ...peers]);
}

function formatNames(releases: readonly Release[]): string {
  const names = new Set(releases.map(({ name }) => `\`${name}\``));
  return [...names].sort().join(", ");
}

function findGreatestBump(releases: readonly Release[]): Release["type"] {
  return BUMPS.findLast((bump) => releases.some(({ type }) => type === bump)) ?? "none";
}
