/** Helpers for the tests of a node whose child has its own session. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type TestContext } from "vitest";
import { createTempDirectory, fixture, isAlive, type RunningCli, spawnGlomers, waitFor } from "./glomers.ts";

interface StartedRun {
  readonly run: RunningCli;
  /** The node and its child. */
  readonly nodes: readonly number[];
  /** The `glomers` process that started the node. */
  readonly parentPid: number;
}

/** @param context - needed for cleanup, because the global `onTestFinished` fails in concurrent tests */
export async function startRun(
  { onTestFinished }: TestContext,
  args: (pids: string) => readonly string[],
): Promise<StartedRun> {
  const directory = createTempDirectory();
  const pids = join(directory.path, "pids");
  mkdirSync(pids);
  mkdirSync(join(directory.path, "packages", "echo"), { recursive: true });
  const parts = { 1: { module: "packages/echo", args: [pids] }, 2: { module: "packages/unique-ids" } };
  writeFileSync(join(directory.path, "glomers.json"), JSON.stringify({ solutions: true, parts }));
  writeFileSync(
    join(directory.path, "packages", "echo", "package.json"),
    JSON.stringify({ bin: "./node.mjs" }),
  );
  writeFileSync(
    join(directory.path, "packages", "echo", "node.mjs"),
    `#!/usr/bin/env node\nimport ${JSON.stringify(fixture("stubborn.mjs"))};\n`,
    { mode: 0o755 },
  );
  // A second challenge makes `glomers` run each one in a child process.
  mkdirSync(join(directory.path, "packages", "unique-ids"), { recursive: true });
  writeFileSync(join(directory.path, "packages", "unique-ids", "package.json"), '{"bin":"node.sh"}');
  writeFileSync(join(directory.path, "packages", "unique-ids", "node.sh"), "#!/bin/sh\nexit 3\n", {
    mode: 0o755,
  });
  const run = spawnGlomers(directory.path, args(pids));
  // stubborn.mjs creates three files, named <its pid>, <its child's pid> and parent-<pid>.
  const listNodes = (): number[] => readdirSync(pids).map(Number).filter(Number.isInteger);
  onTestFinished(() => {
    run.kill("SIGKILL");
    for (const pid of listNodes().filter(isAlive)) process.kill(pid, "SIGKILL");
    directory.remove();
  });
  await waitFor(() => expect(readdirSync(pids)).toHaveLength(3));
  const parentFile = readdirSync(pids).find((name) => name.startsWith("parent-"));
  return { run, nodes: listNodes(), parentPid: Number(parentFile?.slice("parent-".length)) };
}

export async function expectAllKilled(nodes: readonly number[]): Promise<void> {
  expect(nodes).toHaveLength(2);
  await waitFor(() => expect(nodes.filter(isAlive)).toEqual([]));
}
