/** Runs the built CLI with a preloaded script that fakes the platform or the file system. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, test } from "vitest";
import { createFolder, ECHO, glomers, WRONG_ECHO } from "../utils/built-cli.ts";

const NO_SYMLINKS = `require("node:fs").symlinkSync = () => {
  throw Object.assign(new Error("EPERM: operation not permitted, symlink"), { code: "EPERM" });
};
require("node:module").syncBuiltinESMExports();`;

const WINDOWS = 'Object.defineProperty(process, "platform", { value: "win32" });';

const SHORT_RUN = "--node-count 1 --time-limit 1 --seed 1";

function preload(script: string): Record<string, string> {
  const path = join(createFolder({ "preload.cjs": script }), "preload.cjs");
  return { NODE_OPTIONS: `--require ${JSON.stringify(path)}` };
}

test("without symbolic links, a correct node passes", () => {
  const folder = createFolder({ "echo.mts": ECHO });
  const { code, out, err } = glomers(folder, "challenges 1 --module echo.mts --seed 1", preload(NO_SYMLINKS));
  expect(code, out + err).toBe(0);
  expect(existsSync(join(folder, "store/latest"))).toBe(false);
});

test("without symbolic links, store/latest still means the newest run", () => {
  const folder = createFolder({ "right.mjs": ECHO, "wrong.mjs": WRONG_ECHO });
  const env = preload(NO_SYMLINKS);
  expect(glomers(folder, `test -w echo --module right.mjs ${SHORT_RUN}`).code).toBe(0);
  expect(glomers(folder, `test -w echo --module wrong.mjs ${SHORT_RUN}`, env).code).toBe(1);
  expect(glomers(folder, "check store/latest", env).code).toBe(1);
});

test.each(["challenges 1", ...includeIfNightly("test -w echo", "test -w echo --bin missing\tmain.py")])(
  "on Windows, %j recommends WSL and does not claim that the program is missing",
  (line) => {
    const { code, err } = glomers(createFolder({ "Main.java": "class Main {}" }), line, preload(WINDOWS));
    expect(code).toBe(254);
    expect(err).toContain("Run this command in WSL");
    expect(err).not.toMatch(/Which program|not on the PATH/);
  },
);

test("on Windows, a test warns and still runs, and checking a stored run does not warn", () => {
  const folder = createFolder({ "echo.mjs": ECHO });
  const env = preload(WINDOWS);
  const result = glomers(folder, `test -w echo --module echo.mjs ${SHORT_RUN}`, env);
  expect(result).toMatchObject({ code: 0, err: expect.stringContaining("WSL") });
  expect(glomers(folder, "check store/latest", env)).toMatchObject({ code: 0, err: "" });
});
