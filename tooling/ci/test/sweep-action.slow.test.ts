/** The action `.github/actions/sweep` and the Sweep workflow. The scripts run with a stand-in for node. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";

const scratch = mkdtempSync(join(tmpdir(), "sweep-action-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
writeFileSync(join(scratch, "node"), '#!/bin/sh\necho "$*"\nexit "$CODE"\n', { mode: 0o755 });

const cli = join(root, "tooling/tester/cli/dist/bin.js");

/** Runs a script of the action. `written` is what it wrote to the step's outputs or the job's summary. */
function runScript(name: string, args: readonly string[], nodeExitCode: number) {
  const file = join(scratch, `${name}-${nodeExitCode}`);
  const { status, stdout } = spawnSync("bash", [join(root, ".github/actions/sweep", name), ...args], {
    encoding: "utf8",
    env: {
      ...process.env,
      PATH: `${scratch}:${process.env.PATH}`,
      ARGS: "-w broadcast\n--bin ./node.py -- --profile frugal\n",
      SHARD: "2/4",
      GITHUB_OUTPUT: file,
      GITHUB_STEP_SUMMARY: file,
      CODE: String(nodeExitCode),
    },
  });
  return { status, stdout, written: readFileSync(file, "utf8") };
}

test.each([0, 1, 254])("the action exits with the sweep's code %i", (code) => {
  expect(runScript("sweep.sh", [], code)).toEqual({
    status: code,
    stdout: `${cli} sweep --shard 2/4 -w broadcast --bin ./node.py -- --profile frugal\n`,
    written: `cli=${cli}\n`,
  });
});

test.each([
  ["lists the stored failures", 1, 0, /^bin\.js failures found\n$/],
  ["does not imply a pass if none are stored", 0, 0, /^The sweep did not pass, but stored no failure\./],
  ["fails if they cannot be listed", 254, 1, /^bin\.js failures found\n$/],
])("the summary %s", (_, code, status, summary) => {
  expect(runScript("summarise.sh", ["bin.js", "found"], code)).toMatchObject({
    status,
    written: expect.stringMatching(summary),
  });
});

test("a sweep that times out, and so counts as cancelled, still uploads its failures", () => {
  const read = (path: string) => parse(readFileSync(join(root, ".github", path), "utf8"));
  const upload = expect.objectContaining({
    uses: expect.stringMatching(/^actions\/upload-artifact@/),
    if: "failure() || cancelled()",
  });
  expect(read("actions/sweep/action.yml").runs.steps).toContainEqual(upload);
  expect(read("workflows/sweep.yml").jobs.sweep.steps).toContainEqual(upload);
});
