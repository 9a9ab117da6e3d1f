import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { describe, expect, onTestFinished, test } from "vitest";
import { isGroupIdle } from "./idle-group.ts";

/** Returns the leader of a new group, once the script has printed a line. */
async function startGroup(script: string): Promise<number> {
  const { pid, stdout } = spawn("sh", ["-c", script], { detached: true });
  if (pid === undefined) throw new Error("sh did not start");
  onTestFinished(() => void process.kill(-pid, "SIGKILL"));
  await once(stdout, "data");
  return pid;
}

describe.skipIf(!existsSync("/proc/self/schedstat"))("with the statistics of Linux's scheduler", () => {
  test("a process that waits for input is idle", async () => {
    const leader = await startGroup("echo; read line");
    await expect.poll(() => isGroupIdle(leader)).toBe(true);
  });

  test("a child that computes in a process group of its own is not idle", async () => {
    const leader = await startGroup("timeout 2 sh -c 'sleep 0.1; echo; while :; do :; done'; read line");
    expect(isGroupIdle(leader)).toBe(false);
  });

  test("a wrapper whose child still computes is not idle", async () => {
    const leader = await startGroup("(sleep 0.1; echo; while :; do :; done) & wait");
    expect(isGroupIdle(leader)).toBe(false);
  });
});
