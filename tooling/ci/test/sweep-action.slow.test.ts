/** The script of the action `.github/actions/sweep`, with a stand-in for node. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { afterAll, expect, test } from "vitest";

const scratch = mkdtempSync(join(tmpdir(), "sweep-action-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
writeFileSync(join(scratch, "node"), '#!/bin/sh\necho "$*"\n[ "$2" = failures ] || exit "$CODE"\n', {
  mode: 0o755,
});

const workbench = join(root, "tooling/workbench/dist/bin.js");

test.each([
  [0, ""],
  [1, `${workbench} failures\n`],
  [254, ""],
])("exits with the sweep's code %i, and lists any failures in the summary", (code, expectedSummary) => {
  const summary = join(scratch, `summary-${code}`);
  writeFileSync(summary, "");
  const { status, stdout } = spawnSync("bash", [join(root, ".github/actions/sweep/sweep.sh")], {
    encoding: "utf8",
    env: {
      ...process.env,
      PATH: `${scratch}:${process.env.PATH}`,
      ARGS: "-w broadcast\n--bin ./node.py -- --profile frugal\n",
      SHARD: "2/4",
      GITHUB_STEP_SUMMARY: summary,
      CODE: String(code),
    },
  });
  expect(stdout).toBe(`${workbench} sweep --shard 2/4 -w broadcast --bin ./node.py -- --profile frugal\n`);
  expect(status).toBe(code);
  expect(readFileSync(summary, "utf8")).toBe(expectedSummary);
});
