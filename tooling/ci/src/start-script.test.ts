/** The root's `start` script: what it runs after the build, and how it reacts to Ctrl-C during the build. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runProgram } from "../test/run-program.ts";

const manifest: unknown = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8"));

/**
 * pnpm 12 prepends this to a script. After Ctrl-C, it ends the script only if the running command exits with
 * 130.
 */
const PNPM_PRELUDE = `trap 'if [ "$?" -eq 130 ]; then trap - INT; kill -s INT $$; fi; trap "trap - INT; kill -s INT $$" INT' INT; `;

const folder = mkdtempSync(join(tmpdir(), "start-script-"));
afterAll(() => rmSync(folder, { recursive: true }));

function writeStub(name: string, text: string): void {
  writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
}

// Like Turborepo, this stub exits with 0 on Ctrl-C.
writeStub("turbo", 'trap "exit 0" INT\necho building\nif [ "$SLOW" ]; then while :; do sleep 0.1; done; fi');
writeStub("node", 'echo "table $*"');

function start(slow: string) {
  const scripts = typeof manifest === "object" && manifest !== null ? Reflect.get(manifest, "scripts") : {};
  const env = { PATH: `${folder}:${process.env.PATH}`, SLOW: slow };
  // A separate process group, because Ctrl-C signals the whole foreground group.
  const child = spawn("sh", ["-c", `${PNPM_PRELUDE}${scripts.start} 3d`], {
    env,
    detached: true,
    stdio: "pipe",
  });
  let out = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    out += text;
    if (slow !== "" && text.includes("building") && child.pid !== undefined)
      process.kill(-child.pid, "SIGINT");
  });
  return { exited: once(child, "close"), output: () => out };
}

test("passes its arguments on after the build", async () => {
  const { exited, output } = start("");
  expect(await exited).toEqual([0, null]);
  expect(output()).toMatch(/^building\ntable \S*start\.ts 3d\n$/);
});

test("does not run the challenges after Ctrl-C during the build", async () => {
  const { exited, output } = start("yes");
  expect(await exited).toEqual([130, null]);
  expect(output()).toBe("building\n");
});

test.each([
  [[], "challenges --solutions --virtual --seed 1\n\nWhat next?"],
  [["3d", "--seed", "7"], "challenges --solutions --virtual --seed 1 3d --seed 7\n"],
  [["--real"], "challenges --solutions\n"],
])("with %j, runs the challenges in virtual time unless --real is given", async (args, output) => {
  const dist = join(folder, "tooling/glomers/dist");
  mkdirSync(dist, { recursive: true });
  writeFileSync(join(dist, "bin.js"), "console.log(process.argv.slice(2).join(' '))");
  const script = join(import.meta.dirname, "start.ts");
  const { code, stdout } = await runProgram(process.execPath, [script, ...args], { cwd: folder });
  expect(stdout.startsWith(output), stdout).toBe(true);
  expect(code).toBe(0);
});

test("suggests only commands that run, if the user's Node is too old", async () => {
  const dist = join(folder, "tooling/glomers/dist");
  const oldNode = join(folder, "old");
  mkdirSync(dist, { recursive: true });
  mkdirSync(oldNode);
  writeFileSync(join(dist, "bin.js"), "console.log(process.env.GLOMERS_COMMAND)");
  writeStub("old/node", "echo too old >&2; exit 254");
  const script = join(import.meta.dirname, "start.ts");
  expect(await runProgram(process.execPath, [script], { cwd: folder, env: { PATH: oldNode } })).toMatchObject(
    {
      code: 0,
      stdout: "npx -y pnpm@12 exec ./glomers\n",
      output: expect.stringContaining("too old"),
    },
  );
});
