/**
 * A test's file name gives its tier, such as `slow`. The test runs only if its package has a script for that
 * tier.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

const workspaces = ["packages", "tooling"].flatMap((group) =>
  listFolder(join(root, group)).map((name) => join(group, name)),
);

function hasTests(workspace: string, tier: string): boolean {
  const folders = ["src", "test"].map((name) => join(root, workspace, name)).filter(existsSync);
  const files = folders.flatMap((folder) => listFolder(folder, { recursive: true }));
  return files.some((file) => file.endsWith(`.${tier}.test.ts`));
}

test.each(["slow", "real", "nightly"])(
  "every package with %s tests has the script that runs them",
  (tier) => {
    const folders = workspaces.filter((workspace) => hasTests(workspace, tier));
    expect(folders.length).toBeGreaterThan(0);
    for (const folder of folders) {
      const { scripts } = JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
      expect(scripts, folder).toMatchObject({
        test: "vitest run --mode quick",
        [`test:${tier}`]: `vitest run --mode ${tier}`,
      });
    }
  },
);
