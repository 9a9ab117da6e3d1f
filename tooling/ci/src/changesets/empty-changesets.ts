/** An empty changeset, from `changeset --empty`, declares that the changes in its pull request need no release. */
import { readChangesets } from "@changesets/read";
import { runGit, tryGit } from "./git.ts";

const EMPTY_FRONT_MATTER = /^---\s+(\{\}\s+)?---/;

/**
 * Whether this branch adds an empty changeset. If so, none of the branch's changes need a release, including
 * uncommitted changes.
 */
export async function hasUnmergedEmptyChangeset(root: string): Promise<boolean> {
  const base = tryGit(root, ["merge-base", "HEAD", "main"]) ?? "HEAD";
  const empty = (await readChangesets(root)).filter(({ releases }) => releases.length === 0);
  return empty.some(({ id }) => tryGit(root, ["show", `${base}:.changeset/${id}.md`]) === null);
}

/**
 * Returns the last commit that added an empty changeset. It searches the history, because a release deletes the
 * file. With `--first-parent`, a merged pull request counts as one commit, whichever of its commits added the file.
 */
export function findLastEmptyChangeset(root: string): string | null {
  const additions = ["--first-parent", "--diff-filter=A", "--no-renames", "--name-only", "--format=%x00%H"];
  const log = runGit(root, ["-c", "core.quotePath=false", "log", ...additions, "--", ".changeset/*.md"]);
  for (const entry of log.split("\0")) {
    const [commit = "", ...paths] = entry.trim().split(/\n+/);
    for (const path of paths) {
      if (EMPTY_FRONT_MATTER.test(runGit(root, ["show", `${commit}:${path}`]))) return commit;
    }
  }
  return null;
}
