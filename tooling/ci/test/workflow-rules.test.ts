/** Security rules for the workflows and actions that actionlint does not check. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

const files = listFolder(join(root, ".github"), { recursive: true })
  .filter((path) => path.endsWith(".yml"))
  .map((path) => ({ path, text: readFileSync(join(root, ".github", path), "utf8") }));

function listLines(pattern: RegExp): string[] {
  const lines = files.flatMap(({ path, text }) => text.split("\n").map((line) => `${path}: ${line}`));
  return lines.filter((line) => pattern.test(line));
}

test("actions are pinned to a commit, because their owners can move a tag", () => {
  const thirdParty = listLines(/uses: +[^. ]/);
  expect(thirdParty).not.toEqual([]);
  expect(thirdParty.filter((line) => !/@[0-9a-f]{40} # v\d+\.\d+\.\d+$/.test(line))).toEqual([]);
});

test("runners name the version of their image, because GitHub moves the label `latest`", () => {
  expect(listLines(/(ubuntu|macos|windows)-latest/)).toEqual([]);
});

test("every workflow limits the permissions of its token", () => {
  const workflows = files.filter(({ path }) => path.startsWith("workflows/"));
  expect(workflows.filter(({ text }) => !/^permissions:/m.test(text)).map(({ path }) => path)).toEqual([]);
});

// Expressions are expanded before the shell parses a script, so a branch named `$(…)` would run as a command.
test("scripts get expressions through their env", () => {
  expect(listLines(/run: .*\$\{\{/)).toEqual([]);
});
