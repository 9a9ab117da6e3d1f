import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { prepareWorkingFolder } from "./working-folder.ts";

let home: string;
beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), "glomers-working-")));
});
afterEach(() => rmSync(home, { recursive: true }));

it("uses the parent directory of a store named `store`", () => {
  const folder = prepareWorkingFolder(join(home, "store"));
  expect(folder.directory).toBe(home);
  folder.release();
  expect(existsSync(join(home, "store"))).toBe(true);
});

it("links a store with another name into a temporary directory", () => {
  const { directory, release } = prepareWorkingFolder(join(home, "runs"));
  mkdirSync(join(directory, "store", "echo"), { recursive: true });
  writeFileSync(join(directory, "store", "echo", "results.edn"), "{}");
  expect(existsSync(join(home, "runs", "echo", "results.edn"))).toBe(true);
  release();
  expect(existsSync(directory)).toBe(false);
  expect(existsSync(join(home, "runs", "echo", "results.edn"))).toBe(true);
});
