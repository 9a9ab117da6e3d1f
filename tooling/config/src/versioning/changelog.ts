/**
 * Writes the lines of the changelogs, behind a guard. Changesets loads this file before it changes any other, so a
 * `changeset version` that has bypassed the root's script stops here, and releases no break as a patch.
 */
import defaultChangelog from "@changesets/cli/changelog";
import { readChangesets } from "@changesets/read";
import { getPackages } from "@manypkg/get-packages";
import { listInheritedChangesets } from "./inherited.ts";
import { isUnreleased } from "./unreleased.ts";

type Changelog = typeof defaultChangelog;

const { rootDir, packages } = await getPackages(process.cwd());
if (listInheritedChangesets(await readChangesets(rootDir), packages).length > 0) {
  throw new Error("Run `pnpm changeset version`: that script adds the changesets that packages inherit.");
}

const unreleasedNames = new Set(packages.filter(isUnreleased).map(({ packageJson }) => packageJson.name));

/** The entry of a first version says what the package is, which no single commit has made. */
export const getReleaseLine: Changelog["getReleaseLine"] = ({ commit, ...changeset }, type, options) => {
  const isFirstVersion = changeset.releases.every(({ name }) => unreleasedNames.has(name));
  const cited = isFirstVersion || commit === undefined ? changeset : { ...changeset, commit };
  return defaultChangelog.getReleaseLine(cited, type, options);
};

/** "Updated dependencies" would add nothing, because an inherited changeset already names each changed peer. */
export const getDependencyReleaseLine: Changelog["getDependencyReleaseLine"] = () => "";
