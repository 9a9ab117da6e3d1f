/**
 * Formats changelog lines.
 *
 * This module also throws on load if `changeset version` was run directly instead of through the root
 * package's script. A direct run could release a breaking change as a patch. Changesets loads this file
 * before it edits anything.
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

/** Omits the commit hash from a first version's entry, which describes the whole package. */
export const getReleaseLine: Changelog["getReleaseLine"] = ({ commit, ...changeset }, type, options) => {
  const isFirstVersion = changeset.releases.every(({ name }) => unreleasedNames.has(name));
  const cited = isFirstVersion || commit === undefined ? changeset : { ...changeset, commit };
  return defaultChangelog.getReleaseLine(cited, type, options);
};

/**
 * Omits the "Updated dependencies" line, because an inherited changeset already names each changed peer
 * dependency.
 */
export const getDependencyReleaseLine: Changelog["getDependencyReleaseLine"] = () => "";
