/**
 * Tests `.ci/exec`, which the root package's scripts call. The tools are stubs that print their arguments.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { root } from "@gossip-glomers/site/documents";
import { expect, onTestFinished, test } from "vitest";
import { runProgram } from "./run-program.ts";

const TOOLS = {
  "node_modules/.bin/node": "echo v24.0.0",
  "node_modules/.bin/turbo": `echo "turbo $# $*"; echo "cache \${NODE_COMPILE_CACHE:-none}"; exit 3`,
  "node_modules/.bin/pnpm": 'echo "pnpm $1"; shift; exec "$@"',
};

interface Launch {
  readonly manager: "npm" | "pnpm";
  readonly script?: string;
  /** The paths in `TOOLS` that do not exist until the install runs. */
  readonly missing?: readonly string[];
  readonly install?: string;
}

function launch({
  manager,
  script = "build",
  missing = [],
  install = "cp -Rp tools/node_modules .",
}: Launch) {
  const folder = mkdtempSync(join(tmpdir(), "glomers-launcher-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  function writeScript(path: string, text: string): void {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  }
  for (const [path, text] of Object.entries(TOOLS)) {
    writeScript(missing.includes(path) ? join("tools", path) : path, text);
  }
  writeScript(".ci/pnpm", `echo "pinned pnpm $*"; ${install}`);
  const env = {
    PATH: `${folder}/node_modules/.bin:${process.env.PATH}`,
    TMPDIR: "/scratch",
    npm_config_user_agent: `${manager}/12.0.0`,
    npm_lifecycle_event: script,
  };
  return runProgram("sh", [join(root, ".ci/exec"), "turbo", "run", "a b"], { cwd: folder, env });
}

test("under pnpm, it passes on the arguments and the exit code, and starts no second pnpm", async () => {
  expect(await launch({ manager: "pnpm" })).toMatchObject({
    code: 3,
    output: "turbo 2 run a b\ncache none\n",
  });
});

test("under npm, the workspace's pnpm first checks the install", async () => {
  const { output, stdout } = await launch({ manager: "npm" });
  expect(output).toContain("pnpm exec\n");
  expect(stdout).toBe("turbo 2 run a b\ncache none\n");
});

test.each(["npm", "pnpm"] as const)(
  "under %s, it installs the tools if they are missing",
  async (manager) => {
    const { output, stdout } = await launch({ manager, missing: Object.keys(TOOLS) });
    expect(output).toContain("pinned pnpm install\n");
    expect(stdout).toContain("turbo 2 run a b\n");
  },
);

test("under npm, it completes an older install that has no pnpm", async () => {
  const { output, stdout } = await launch({ manager: "npm", missing: ["node_modules/.bin/pnpm"] });
  expect(output).toContain("pinned pnpm install\n");
  expect(stdout).toContain("turbo 2 run a b\n");
});

test("it runs nothing after an install that has failed", async () => {
  const result = await launch({ manager: "npm", missing: Object.keys(TOOLS), install: "exit 7" });
  expect(result).toMatchObject({ code: 7, stdout: "" });
});

test("only the tests get Node's compile cache", async () => {
  expect((await launch({ manager: "pnpm", script: "test:all" })).stdout).toContain(
    "cache /scratch/node-compile",
  );
  expect((await launch({ manager: "pnpm", script: "bench" })).stdout).toContain("cache none");
});
