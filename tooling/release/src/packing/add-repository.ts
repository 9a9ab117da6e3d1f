/**
 * `add-repository.ts URL` names the repository in every published manifest, and points the pages' links at it.
 * `.ci/ready-to-publish` runs it.
 *
 * Unlike those of `prepack`, these edits stay. The CLI's build copies the libraries' pages, so the pages must
 * not change while the packages are packed.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { listPageEdits } from "./package-edits.ts";
import { publishedPackages } from "./published.ts";

const [url] = process.argv.slice(2);

for (const { manifest, folder, path } of publishedPackages(".")) {
  const repository = { type: "git", url: `git+${url}.git`, directory: path };
  writeFileSync(join(folder, "package.json"), `${JSON.stringify({ ...manifest, repository }, null, 2)}\n`);
  for (const { file, after } of listPageEdits(folder)) writeFileSync(join(folder, file), after);
}
