/** `check:changesets`: fails if a package has changed, and no changeset says whether to release it. */
import { resolve } from "node:path";
import { findMissingReleases, listPackagesToName } from "./missing-releases.ts";

const root = resolve(import.meta.dirname, "../../../..");
const missing = await findMissingReleases(root);
if (missing.length === 0) {
  process.stdout.write("The changesets cover every package whose contents have changed.\n");
} else {
  const changed = new Set(missing.flatMap((release) => release.changed));
  const flags = listPackagesToName(root, missing).map((name) => `--patch ${name}`);
  process.stderr.write(
    `No changeset covers the changes to ${[...changed].join(", ")}.
If users will notice them, run:
  npx -y pnpm@12 changeset ${flags.join(" ")} -m "What changed for users."
If they need no release, run:
  npx -y pnpm@12 changeset --empty
`,
  );
  process.exitCode = 1;
}
