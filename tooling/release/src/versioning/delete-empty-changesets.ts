/**
 * Deletes the changesets that name no package from the checkout. If all changesets are empty, the Changesets action
 * neither opens a pull request nor publishes, even when some versions are not on npm yet.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { readChangesets } from "@changesets/read";

for (const { id, releases } of await readChangesets(process.cwd())) {
  if (releases.length === 0) rmSync(join(".changeset", `${id}.md`));
}
