/**
 * A test's file name gives its tier, such as `slow`. The test runs only if its package has a script for that
 * tier.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listPackages } from "@gossip-glomers/release/published";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

function hasTests(packageFolder: string, tier: string): boolean {
  const folders = ["src", "test"].map((name) => join(packageFolder, name)).filter(existsSync);
  const files = folders.flatMap((folder) => listFolder(folder, { recursive: true }));
  return files.some((file) => file.endsWith(`.${tier}.test.ts`));
}

test.each(["slow", "real", "nightly"])(
  "every package with %s tests has the script that runs them",
  (tier) => {
    const packages = listPackages(root).filter(({ folder }) => hasTests(folder, tier));
    expect(packages.length).toBeGreaterThan(0);
    for (const { path, manifest } of packages) {
      expect(manifest.scripts, path).toMatchObject({
        test: "vitest run --mode quick",
        [`test:${tier}`]: `vitest run --mode ${tier}`,
      });
    }
  },
);
