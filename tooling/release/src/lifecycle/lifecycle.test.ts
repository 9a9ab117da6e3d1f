/** Runs the lifecycle scripts as a package manager does. npx and pnpm are stubs that print their arguments. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const STUB = '#!/bin/sh\necho "${0##*/} $* global=$npm_config_global"\nexit "${STUB_CODE:-0}"\n';

const GENERATOR = { "packages/protocol/scripts/generate.ts": 'process.stdout.write("generated")' };
const ITS_DEPENDENCY = { "packages/protocol/node_modules/json-schema-to-typescript": "" };

function createClone(name: string, files: Readonly<Record<string, string>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), name));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries({ ...files, "stubs/npx": STUB, "stubs/pnpm": STUB })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: text === STUB ? 0o755 : 0o644 });
  }
  return folder;
}

function runScript(script: string, manager: string, cwd: string, variables: NodeJS.ProcessEnv = {}) {
  const env = { PATH: join(cwd, "stubs"), npm_config_user_agent: `${manager}/12.0.0`, ...variables };
  return spawnSync(process.execPath, [join(import.meta.dirname, script)], { cwd, env, encoding: "utf8" });
}

test("after pnpm's install, prepare generates the types and makes ./glomers executable", () => {
  const clone = createClone("clone-", { ...GENERATOR, ...ITS_DEPENDENCY, glomers: "" });
  expect(runScript("prepare.ts", "pnpm", clone)).toMatchObject({ status: 0, stdout: "generated" });
  expect(statSync(join(clone, "glomers")).mode & 0o100).not.toBe(0);
});

test("prepare succeeds after a partial install, which lacks the generator's dependency", () => {
  const clone = createClone("clone-", GENERATOR);
  expect(runScript("prepare.ts", "pnpm", clone)).toMatchObject({ status: 0, stdout: "" });
});

test("in npm's clone of a git URL, prepare builds with the pinned pnpm, without npm's --global", () => {
  const { stdout, stderr } = runScript("prepare.ts", "npm", createClone("git-clone"), {
    npm_config_global: "true",
  });
  expect(stderr).toMatch(/^npx -y pnpm@[\d.]+ install .* global=\nnpx -y pnpm@[\d.]+ run prepack global=\n$/);
  expect(stdout).toBe("");
});

test("prepack fails if the build fails", () => {
  const { status, stderr } = runScript("prepack.ts", "pnpm", createClone("clone-"), { STUB_CODE: "7" });
  expect(stderr).toMatch(/^pnpm exec turbo run build /);
  expect(status).toBe(7);
});
