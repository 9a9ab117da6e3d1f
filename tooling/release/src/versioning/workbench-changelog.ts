/**
 * The workbench and `glomers` are the same CLI, and `glomers` inherits all of the workbench's changesets. So
 * only `glomers` lists the changes. The workbench keeps a section for each version, because the Changesets
 * action uses it for the GitHub release, and `check:changesets` finds the last release by its heading.
 */
const REFERENCE = "See the changelog of `glomers`.";

export function replaceEntriesWithReferences(changelog: string): string {
  const [title] = changelog.split("\n");
  const versions = changelog.match(/^## .*/gm) ?? [];
  const sections = versions.map((heading) => `${heading}\n\n${REFERENCE}\n`);
  return [`${title}\n`, ...sections].join("\n");
}
