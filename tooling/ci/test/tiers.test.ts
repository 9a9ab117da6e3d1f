/** A test's file name says its tier, and only a script of its package runs that tier. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "./documents.ts";

const tracked = execFileSync("git", ["ls-files", "*.test.ts"], { cwd: root, encoding: "utf8" }).split("\n");

test.each(["slow", "real", "nightly"])(
  "every package with %s tests has the script that runs them",
  (tier) => {
    const files = tracked.filter((file) => file.endsWith(`.${tier}.test.ts`));
    const folders = new Set(files.map((file) => file.split("/", 2).join("/")));
    expect(folders.size).toBeGreaterThan(0);
    for (const folder of folders) {
      const { scripts } = JSON.parse(readFileSync(join(root, folder, "package.json"), "utf8"));
      expect(scripts, folder).toMatchObject({
        test: "vitest run --mode quick",
        [`test:${tier}`]: `vitest run --mode ${tier}`,
      });
    }
  },
);
