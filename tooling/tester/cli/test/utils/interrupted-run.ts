/** Helpers for the tests that interrupt a run of processes. */
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { fixture, isAlive, spawnGlomers, type TempDirectory, waitFor } from "./glomers.ts";

interface StartedRun {
  readonly workspace: TempDirectory;
  readonly pids: () => readonly number[];
  readonly cli: ReturnType<typeof spawnGlomers>;
}

/** Starts a long run of two nodes, and resolves once an operation has completed. */
export async function startRun(
  workspace: TempDirectory,
  mode: string,
  preload?: (directory: string) => string,
): Promise<StartedRun> {
  const pidFolder = join(workspace.path, "pids");
  mkdirSync(pidFolder);
  const args = ["test", "-w", "echo", "--node-count", "2", "--rate", "50", "--time-limit", "600"];
  const cli = spawnGlomers(
    workspace.path,
    [...args, "--bin", fixture("misbehave.mjs"), "--", mode, "--pids", pidFolder],
    preload?.(workspace.path),
  );
  await waitFor(() => expect(workspace.readCurrentRun("history.edn")).toContain(":type :ok"));
  return { workspace, cli, pids: () => readdirSync(pidFolder).map(Number) };
}

export async function expectAllKilled({ pids }: StartedRun): Promise<void> {
  expect(pids()).toHaveLength(2);
  // An orphaned process remains a zombie until init reaps it.
  await waitFor(() => expect(pids().filter(isAlive)).toEqual([]));
}

/** Every line must be complete, and every invocation must have a completion. */
export function expectReadableStore({ workspace }: StartedRun): void {
  const lines = workspace.readCurrentRun("history.edn").trimEnd().split("\n");
  for (const line of lines) expect(line).toMatch(/^\{:index \d+.*\}$/);
  const invoked = lines.filter((line) => line.includes(":type :invoke"));
  expect(lines).toHaveLength(invoked.length * 2);
  for (const line of workspace.readCurrentRun("trace.jsonl").trimEnd().split("\n")) JSON.parse(line);
}

/** Sends `signal` to a run of correct nodes, which must end with `code` and store an unknown verdict. */
export async function expectCleanInterruption(
  workspace: TempDirectory,
  signal: NodeJS.Signals,
  code: number,
): Promise<void> {
  const run = await startRun(workspace, "never");
  run.cli.kill(signal);
  const finished = await run.cli.finished;
  expect(finished.out).toMatch(new RegExp(`^UNKNOWN .*${signal}`, "m"));
  expect(finished.code).toBe(code);
  await expectAllKilled(run);
  expectReadableStore(run);
  expect(workspace.readCurrentRun("results.edn")).toMatch(
    new RegExp(`:interrupted "interrupted by ${signal}.*:valid\\? :unknown`, "s"),
  );
}
