/** Tests `.ci/ensure-node` with fake Nodes. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { expect, onTestFinished, test } from "vitest";
import { runProgram } from "./run-program.ts";

const PINNED_NODES = ["node_modules/.bin/node", "tooling/config/node_modules/.bin/node"];
const CANNOT_START = "echo 'error while loading shared libraries' >&2; exit 127";

/** Runs `.ci/ensure-node`, and then runs each Node in `PINNED_NODES`. */
function ensureNode(pinnedScript: string, userVersion: string) {
  const folder = mkdtempSync(join(tmpdir(), "glomers ensure-node-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  function writeScript(path: string, text: string): void {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  }
  for (const path of PINNED_NODES) writeScript(path, pinnedScript);
  writeScript("bin/node", `echo ${userVersion}`);
  const env = { PATH: `${folder}/node_modules/.bin:${folder}/bin:${process.env.PATH}` };
  const script = ['sh "$0"', ...PINNED_NODES].join(" && ");
  return runProgram("sh", ["-c", script, join(root, ".ci/ensure-node")], { cwd: folder, env });
}

test("a pinned Node that starts is kept, without a message", async () => {
  expect(await ensureNode("echo pinned", "v26.0.0")).toMatchObject({ code: 0, output: "pinned\npinned\n" });
});

test.each(["v22.18.0", "v24.0.0", "v26.10.0"])(
  "%s replaces a pinned Node that cannot start",
  async (version) => {
    expect(await ensureNode(CANNOT_START, version)).toMatchObject({
      code: 0,
      stdout: `${version}\n${version}\n`,
    });
  },
);

test.each(["v20.20.2", "v22.9.0", "v22.17.1"])(
  "%s is too old, and one line says what to install",
  async (version) => {
    const { code, output } = await ensureNode(CANNOT_START, version);
    expect(code).toBe(1);
    expect(output.trim().split("\n")).toEqual([
      expect.stringContaining(`${version}: install Node 24 or newer`),
    ]);
  },
);
