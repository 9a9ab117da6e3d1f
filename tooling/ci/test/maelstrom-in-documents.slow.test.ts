/** Runs the Maelstrom commands of the README, the Raft guide and the write-ups as written, with a fake launcher. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { documents, root } from "@gossip-glomers/site/documents";
import { afterAll, expect, test } from "vitest";
import { runProgram } from "./run-program.ts";
import { listShellBlocks } from "./samples.ts";

/** Like Maelstrom, it resolves `--bin` against the working directory, and executes that file in another one. */
const FAKE_LAUNCHER = `#!/bin/sh
set -eu
while [ "$1" != --bin ]; do shift; done
case $2 in /*) bin=$2 ;; *) bin=$PWD/$2 ;; esac
cd /
echo '{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}' | "$bin"
`;

// Keep our executables off the PATH, because the `start` script does not add them either.
const PATH = mkdtempSync(join(tmpdir(), "glomers-fake-maelstrom-"));
afterAll(() => rmSync(PATH, { recursive: true }));
writeFileSync(join(PATH, "maelstrom"), FAKE_LAUNCHER, { mode: 0o755 });
symlinkSync(process.execPath, join(PATH, "node"));

const SOLUTIONS = ["echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn"];

test.each([
  "README.md",
  "docs/guides/replicated-system.md",
  ...SOLUTIONS.map((name) => `packages/${name}/README.md`),
])("the Maelstrom section of %s opens with commands that start a node in a built clone", async (path) => {
  const page = documents.find((document) => document.path === path)?.text ?? "";
  const [, section = ""] = page.split(/^#+ Run .* on Maelstrom$/m);
  const [commands = ""] = listShellBlocks(section);
  const runCount = commands.split("maelstrom test").length - 1;
  expect(runCount).toBeGreaterThan(0);

  const { code, stdout, output } = await runProgram("/bin/sh", ["-ec", commands], {
    cwd: root,
    // The Raft example creates a temporary folder. Put it beside the launcher, so that `afterAll` removes
    // both.
    env: { PATH, TMPDIR: PATH },
  });
  expect(code, output).toBe(0);
  expect(stdout.match(/"init_ok"/g)).toHaveLength(runCount);
});
