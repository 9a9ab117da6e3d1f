/** On Linux, no process outlives its run, even if it has its own session or its parent was killed. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, type TestContext } from "vitest";
import {
  createTempDirectory,
  fixture,
  isAlive,
  type RunningCli,
  scriptOperations,
  spawnGlomers,
  waitFor,
} from "./glomers.ts";

interface StartedRun {
  readonly run: RunningCli;
  /** The node and its child. */
  readonly nodes: readonly number[];
  /** The `glomers` process that started the node. */
  readonly parentPid: number;
}

/** @param context - needed for cleanup, because the global `onTestFinished` fails in concurrent tests */
async function startRun(
  { onTestFinished }: TestContext,
  args: (pids: string) => readonly string[],
): Promise<StartedRun> {
  const directory = createTempDirectory();
  const pids = join(directory.path, "pids");
  mkdirSync(pids);
  mkdirSync(join(directory.path, "packages", "echo"), { recursive: true });
  const rows = { "1": { args: [pids] } };
  writeFileSync(
    join(directory.path, "packages", "echo", "package.json"),
    JSON.stringify({ bin: "./node.mjs", glomers: { rows } }),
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

async function expectAllKilled(nodes: readonly number[]): Promise<void> {
  expect(nodes).toHaveLength(2);
  await waitFor(() => expect(nodes.filter(isAlive)).toEqual([]));
}

describe.skipIf(process.platform !== "linux")("no process is left", { concurrent: true }, () => {
  it("after a run that finishes", async (context) => {
    const test = ["test", "-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "hi"'), "--bin"];
    const { run, nodes } = await startRun(context, (pids) => [...test, fixture("stubborn.mjs"), "--", pids]);
    expect((await run.finished).code).toBe(0);
    await expectAllKilled(nodes);
  });

  it("after interrupted challenges", async (context) => {
    const { run, nodes } = await startRun(context, () => ["challenges", "1", "2"]);
    run.kill("SIGINT");
    expect((await run.finished).code).toBe(130);
    await expectAllKilled(nodes);
  });

  it("after the process of a challenge is killed", async (context) => {
    const { run, nodes, parentPid } = await startRun(context, () => ["challenges", "1", "2"]);
    process.kill(parentPid, "SIGKILL");
    const { code, out } = await run.finished;
    expect(out).toContain("The process of row 1 was killed (SIGKILL)");
    expect(code).toBe(1);
    await expectAllKilled(nodes);
  });
});
