/** Holds the failure that the README shows to the output of its commands. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "./documents.ts";

test("the README's commands print the failure that it shows", () => {
  const readme = readFileSync(join(root, "README.md"), "utf8");
  const [, commands, sample] = /```sh\n([^`]+)```\n\n```text\n([^`]+)```/.exec(readme) ?? [];
  const folder = mkdtempSync(join(tmpdir(), "glomers-readme-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));

  const script = `glomers() { "$NODE" "$GLOMERS" "$@"; }\n${commands}`;
  const env = {
    PATH: process.env.PATH,
    NODE: process.execPath,
    GLOMERS: join(root, "tooling/workbench/dist/bin.js"),
    XDG_STATE_HOME: folder,
  };
  const { status, stdout } = spawnSync("sh", ["-c", script], { cwd: folder, env, encoding: "utf8" });

  expect(status).toBe(1);
  expect(stdout).toContain(sample);
});
