/** A script runs in a copy of the user's folder, which is gone afterwards. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { ECHO, WRONG_ECHO } from "../utils/built-cli.ts";
import { addVideo, countNotes, expectConfinement, listStarts } from "../utils/folder-copy.ts";
import { glomersInChild, scriptOperations, spawnGlomers, waitFor } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";

it.for(listStarts("real"))("%s", ([, start]) => expectConfinement(start));

function testEcho(folder: string, bin: string) {
  const args = ["test", "-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "hello"')];
  return glomersInChild({}, folder, ...args, "--bin", bin);
}

it.each([
  { node: "a correct node", source: ECHO, code: exitCode.valid },
  { node: "a wrong node", source: WRONG_ECHO, code: exitCode.invalid },
  { node: "a node that needs it", source: `fs.statSync("video.mp4");\n${ECHO}`, code: exitCode.badArguments },
])("beside a large file, $node gets exit code $code and one note", async ({ source, code }) => {
  const deletion = 'import fs from "node:fs";\nfs.rmSync("video.mp4", { force: true });\n';
  const folder = addVideo(createProject({ "node.mjs": deletion + source }));
  const result = await testEcho(folder, "node node.mjs");
  expect([result.code, countNotes(result.err)]).toEqual([code, 1]);
  expect(existsSync(join(folder, "video.mp4"))).toBe(true);
});

it.runIf(canTest("python3"))(
  "a crash beside a large file fails the part if virtual time shows it too",
  async () => {
    const folder = addVideo(createProject({ "node.py": 'input()\n{}["key"]\n' }));
    const { code } = await glomersInChild({}, folder, "challenges", "1", "--module", "node.py");
    expect(code).toBe(exitCode.invalid);
  },
);

it.each([
  [".", "node packages/echo/main.mjs"],
  ["packages/echo", "node main.mjs"],
  [".", "node_modules/.bin/echo"],
])("in %s of a workspace, %s loads a package once, from the copy", async (directory, bin) => {
  const imports = 'import byName from "@ws/lib";\nimport byPath from "../lib/index.js";\n';
  const root = createProject({
    "pnpm-workspace.yaml": "packages:\n  - packages/*\n",
    "node_modules/.bin/echo": `#!/bin/sh
basedir=$(dirname "$(realpath "$0")")
exec node  "$basedir/../../packages/echo/main.mjs" "$@"\n`,
    "packages/echo/package.json": "{}",
    "packages/echo/main.mjs": `${imports}if (byName !== byPath) process.exit(1);\n${ECHO}`,
    "packages/echo/node_modules/@ws/other/index.js": "",
    "packages/lib/index.js": 'require("node:fs").rmSync(__dirname + "/keep", { force: true });',
    "packages/lib/keep": "",
  });
  symlinkSync(
    relative("packages/echo/node_modules/@ws", "packages/lib"),
    join(root, "packages/echo/node_modules/@ws/lib"),
  );
  expect((await testEcho(join(root, directory), bin)).code).toBe(exitCode.valid);
  expect(existsSync(join(root, "packages/lib/keep"))).toBe(true);
});

/** Reports its working directory through a file outside the copy, because logs show the original path. */
const REPORTING_NODE = `import { renameSync, writeFileSync } from "node:fs";
writeFileSync("../outside/new", process.cwd());
renameSync("../outside/new", "../outside/cwd");
${ECHO}`;

// SIGKILL also stands for Ctrl-C during a checker's search, which ends the process without running a listener.
it.each(["SIGINT", "SIGKILL"] as const)(
  "%s deletes the copy, but nothing behind its links",
  async (signal) => {
    const files = { "mine/.env": "", "mine/node_modules/keep": "", "outside/keep": "" };
    const parent = createProject({ ...files, "mine/node.mjs": REPORTING_NODE });
    const args = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "600", "--bin", "node node.mjs"];
    const cli = spawnGlomers(join(parent, "mine"), args, undefined, { TMPDIR: createProject({}) });
    const report = join(parent, "outside/cwd");
    await waitFor(() => expect(existsSync(report)).toBe(true));
    const copy = readFileSync(report, "utf8");
    const hadSecret = existsSync(join(copy, ".env"));
    cli.kill(signal);
    await cli.finished;
    expect(hadSecret).toBe(true);
    const root = copy.slice(0, -join(parent, "mine").length);
    await waitFor(() => expect(existsSync(join(root, ".."))).toBe(false));
    for (const file of Object.keys(files)) expect(existsSync(join(parent, file)), file).toBe(true);
  },
);

/** Outlives the end of its input. On Linux, it also starts a child outside its process group. */
const LINGERING_NODE = `import { spawn } from "node:child_process";
import { renameSync, writeFileSync } from "node:fs";
const child = spawn("sleep", ["60"], { detached: process.platform === "linux", stdio: "ignore" });
process.on("uncaughtException", () => {});
setTimeout(() => process.exit(), 60_000);
writeFileSync("../outside/new", [process.pid, child.pid].join());
renameSync("../outside/new", "../outside/pids");
${ECHO}`;

it.each(["node node.mjs", "env node node.mjs"])(
  "SIGKILL ends the nodes of --bin '%s' and their children, and leaves no folder",
  async (bin) => {
    const parent = createProject({ "mine/node.mjs": LINGERING_NODE, "outside/keep": "", "tmp/keep": "" });
    // A path that is cut at its line break would name the folder `tmp`.
    const temporary = join(parent, "tmp\n *");
    mkdirSync(temporary);
    const args = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "600", "--bin", bin];
    const cli = spawnGlomers(join(parent, "mine"), args, undefined, { TMPDIR: temporary });
    const report = join(parent, "outside/pids");
    await waitFor(() => expect(existsSync(report)).toBe(true));
    const pids = readFileSync(report, "utf8");
    expect(countLiving(pids)).toBe(2);
    cli.kill("SIGKILL");
    await cli.finished;
    await waitFor(() => expect(countLiving(pids)).toBe(0));
    await waitFor(() =>
      expect(readdirSync(temporary).filter((name) => name.startsWith("glomers"))).toEqual([]),
    );
    expect(existsSync(join(parent, "tmp/keep"))).toBe(true);
  },
);

/** Zombies do not count, because many containers never reap them. */
function countLiving(pids: string): number {
  const { stdout } = spawnSync("ps", ["-o", "stat=", "-p", pids], { encoding: "utf8" });
  return stdout.match(/^\s*[^Z\s]/gm)?.length ?? 0;
}
