/** `check:changesets`: fails if the next release would leave out a package whose contents have changed. */
import { resolve } from "node:path";
import { findMissingReleases } from "./missing-releases.ts";

const missing = await findMissingReleases(resolve(import.meta.dirname, "../../../.."));
if (missing.length === 0) {
  process.stdout.write("The changesets cover every package whose contents have changed.\n");
} else {
  const lines = missing.map(({ name, changed }) => `  ${name}, for the changes to ${changed.join(", ")}`);
  const flags = missing.map(({ name }) => `--patch ${name}`).join(" ");
  process.stderr.write(
    `The next release would leave out:\n${lines.join("\n")}\n` +
      `Add a changeset:\n  npx -y pnpm@12 changeset ${flags} -m "What changed for users."\n`,
  );
  process.exitCode = 1;
}
