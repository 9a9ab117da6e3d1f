/**
 * A test's file name gives its tier, such as `slow`. The test runs only if its package has a script for that
 * tier.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listPackages } from "@gossip-glomers/release/published";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

/** Matches a test or a row of a table that a slow file leaves to the nightly tier. */
const NIGHTLY_CASE = /\btags: "nightly"|\bincludeIfNightly\b|@module-tag nightly/;

function listTests(packageFolder: string, tier: string): string[] {
  const folders = ["src", "test"].map((name) => join(packageFolder, name)).filter(existsSync);
  const files = folders.flatMap((folder) =>
    listFolder(folder, { recursive: true }).map((file) => join(folder, file)),
  );
  return files.filter((file) => file.endsWith(`.${tier}.test.ts`));
}

function listExpectedScripts(packageFolder: string): Record<string, string> {
  const scripts: Record<string, string> = {};
  for (const tier of ["slow", "real", "nightly"]) {
    if (listTests(packageFolder, tier).length === 0) continue;
    scripts.test = "vitest run --mode quick";
    scripts[`test:${tier}`] = `vitest run --mode ${tier}`;
  }
  if (listTests(packageFolder, "slow").some((file) => NIGHTLY_CASE.test(readFileSync(file, "utf8")))) {
    scripts["test:slow"] = "vitest run --mode slow --tags-filter='!nightly'";
    // The rows of a table have no tag, so the nightly run cannot select them with a filter.
    const commands = [scripts["test:nightly"], "vitest run --mode slow"];
    scripts["test:nightly"] = commands.filter((command) => command !== undefined).join(" && ");
  }
  return scripts;
}

test("every package has the scripts that run its tiers", () => {
  const checked = new Set<string>();
  for (const { path, folder, manifest } of listPackages(root)) {
    const expected = listExpectedScripts(folder);
    expect(manifest.scripts ?? {}, path).toMatchObject(expected);
    for (const name of Object.keys(expected)) checked.add(name);
  }
  expect(checked).toEqual(new Set(["test", "test:slow", "test:real", "test:nightly"]));
});
