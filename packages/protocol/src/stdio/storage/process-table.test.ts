import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { describe, expect, onTestFinished, test } from "vitest";
import { isRunning, LSOF_TABLE, PROC_TABLE } from "./process-table.ts";

/** Starts a shell that waits for a second one, as a wrapper does. Both have this file open. */
async function startShells() {
  const descriptor = openSync(import.meta.filename, "r");
  const shell = spawn("sh", ["-c", "sh -c 'echo $$; read line'; true"], {
    stdio: ["pipe", "pipe", "ignore", descriptor],
  });
  closeSync(descriptor);
  const exited = once(shell, "exit");
  async function end(): Promise<void> {
    shell.stdin?.end();
    await exited;
  }
  onTestFinished(end);
  const [output] = await once(shell.stdout ?? expect.fail("the shell has no stdout"), "data");
  return { outer: Number(shell.pid), inner: Number(String(output)), end };
}

describe.for([
  { name: "/proc", table: PROC_TABLE, isAvailable: process.platform === "linux" },
  { name: "lsof", table: LSOF_TABLE, isAvailable: spawnSync("lsof", ["-v"]).error === undefined },
])("through $name", ({ table, isAvailable }) => {
  test.runIf(isAvailable)("a wrapper is its child's parent, and only the two share a pipe", async () => {
    const { outer, inner } = await startShells();
    const unrelated = await startShells();
    expect(table.getParentPid(inner)).toBe(outer);
    const pipe = table.identifyInputPipe(inner);
    expect(pipe).toBeDefined();
    expect(table.identifyInputPipe(outer)).toBe(pipe);
    expect(table.identifyInputPipe(unrelated.outer)).not.toBe(pipe);
  });

  test.runIf(isAvailable)("a process has its files open until it ends", async () => {
    const { outer, end } = await startShells();
    expect(isRunning(outer)).toBe(true);
    expect(table.hasOpen(outer, import.meta.filename)).toBe(true);
    expect(table.hasOpen(outer, `${import.meta.dirname}/process-table.ts`)).toBe(false);
    await end();
    expect(isRunning(outer)).toBe(false);
    expect(table.hasOpen(outer, import.meta.filename)).toBe(false);
    expect(table.identifyInputPipe(outer)).toBeUndefined();
    expect(table.getParentPid(outer)).toBe(0);
  });
});
