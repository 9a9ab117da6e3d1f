import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createTestDirectory, fixture, glomers } from "../utils/glomers.ts";

function createProject(files: Readonly<Record<string, string>>): string {
  const { path } = createTestDirectory();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), text);
  }
  return path;
}

function runChallenge(folder: string): ReturnType<typeof glomers> {
  return glomers(folder, "challenges", "2", "--virtual", "--module", fixture("same-id.mjs"));
}

test.each([
  ["store/latest", "mine"],
  ["store/current", "mine"],
  ["store/passed.json", '{"mine":1}'],
  ["store/passed.json", '{"students":["Ada"]}'],
  ["store/passed.json", "mine"],
])("the user's own %s with %s stops the command, and survives", async (name, text) => {
  const folder = createProject({ [name]: text });
  const { code, err } = await runChallenge(folder);
  expect(code).toBe(exitCode.badArguments);
  expect(err).toContain(name);
  expect(readFileSync(join(folder, name), "utf8")).toBe(text);
});

test("a link that the user made is not replaced", async () => {
  const folder = createProject({ "store/v2/index.js": "" });
  symlinkSync("v2", join(folder, "store/latest"));
  expect((await runChallenge(folder)).code).toBe(exitCode.badArguments);
  expect(readlinkSync(join(folder, "store/latest"))).toBe("v2");
});

test.each([
  { "store/index.js": "" },
  { "store/index.js": "", "store/.gitignore": "*.tmp", "store/a.tmp": "" },
])("Git ignores the runs in an existing folder, and still sees the user's files: %j", async (files) => {
  const folder = createProject(files);
  const git = (...args: string[]): string => execFileSync("git", args, { cwd: folder, encoding: "utf8" });
  git("init", "-q");
  const before = git("status", "--short", "-uall");
  expect((await runChallenge(folder)).code).toBe(exitCode.failed);
  const ignored = readFileSync(join(folder, "store/.gitignore"), "utf8");
  await runChallenge(folder);
  expect(git("status", "--short", "-uall")).toBe(before);
  expect(readFileSync(join(folder, "store/.gitignore"), "utf8")).toBe(ignored);
});
