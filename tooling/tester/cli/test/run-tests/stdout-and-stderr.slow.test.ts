/** How the real process writes to pipes and files. */
import { spawnSync } from "node:child_process";
import { closeSync, existsSync, openSync } from "node:fs";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { afterAll, expect, it } from "vitest";
import { bin, createTempDirectory, fixture, glomersInChild } from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

it("--version prints only the version on stdout, and the build on stderr", () => {
  const { stdout, stderr } = spawnSync(process.execPath, [bin, "--version"], { encoding: "utf8" });
  expect(stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
  expect(stderr).toMatch(/^build [0-9a-f]{12}\n$/);
});

it.skipIf(!existsSync("/dev/full"))("reports an error if stdout cannot be written", () => {
  const full = openSync("/dev/full", "w");
  const { stderr } = spawnSync(process.execPath, [bin, "--help"], {
    stdio: ["ignore", full, "pipe"],
    encoding: "utf8",
  });
  closeSync(full);
  expect(stderr).toMatch(/^glomers: stdout: ENOSPC/);
});

it.skipIf(!existsSync("/dev/full"))("exits with the usual code if stderr cannot be written", () => {
  const full = openSync("/dev/full", "w");
  const { status, signal } = spawnSync(process.execPath, [bin, "challenges", "3z"], {
    stdio: ["ignore", "ignore", full],
    timeout: HANG_TIMEOUT_MS,
  });
  closeSync(full);
  expect([status, signal]).toEqual([254, null]);
});

it.each([
  ["without colours", { NO_COLOR: "1" }],
  ["with colours", { NO_COLOR: undefined, FORCE_COLOR: "1" }],
])("prints a node's control characters as escapes, %s", async (_, env) => {
  const args = "test -w echo --node-count 1 --time-limit 1 --seed 1 --log-stderr".split(" ");
  const { out, err } = await glomersInChild(
    env,
    directory.path,
    ...args,
    "--module",
    fixture("hostile-text.mjs"),
  );
  expect(out).toContain(String.raw`\u001b[31mRED`);
  for (const raw of ["\u001b[31mRED", "\u001b]", "\u0007", "\u009b", "\u202e"]) {
    expect(out + err).not.toContain(raw);
  }
  expect(out.includes("\u001b[31mINVALID")).toBe("FORCE_COLOR" in env);
});
