/** An interrupted run must leave no processes, and a readable store. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import {
  fixture,
  isAlive,
  spawnGlomers,
  type TempDirectory,
  useTempDirectories,
  waitFor,
} from "./glomers.ts";

const createDirectory = useTempDirectories();

interface StartedRun {
  readonly workspace: TempDirectory;
  readonly pids: () => readonly number[];
  readonly cli: ReturnType<typeof spawnGlomers>;
}

/** Starts a long run of two nodes, and resolves once an operation has completed. */
async function startRun(mode: string, preload?: (directory: string) => string): Promise<StartedRun> {
  const workspace = createDirectory();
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

async function expectAllKilled({ pids }: StartedRun): Promise<void> {
  expect(pids()).toHaveLength(2);
  // An orphaned process remains a zombie until init reaps it.
  await waitFor(() => expect(pids().filter(isAlive)).toEqual([]));
}

/** Every line must be complete, and every invocation must have a completion. */
function expectReadableStore({ workspace }: StartedRun): void {
  const lines = workspace.readCurrentRun("history.edn").trimEnd().split("\n");
  for (const line of lines) expect(line).toMatch(/^\{:index \d+.*\}$/);
  const invoked = lines.filter((line) => line.includes(":type :invoke"));
  expect(lines).toHaveLength(invoked.length * 2);
  for (const line of workspace.readCurrentRun("trace.jsonl").trimEnd().split("\n")) JSON.parse(line);
}

describe.concurrent("an interrupted run kills its nodes", () => {
  it.each([
    ["SIGINT", 130],
    ["SIGTERM", 143],
  ] as const)("and stores an unknown verdict on %s", async (signal, code) => {
    const run = await startRun("never");
    run.cli.kill(signal);
    const finished = await run.cli.finished;
    expect(finished.out).toMatch(new RegExp(`UNKNOWN {2}echo on 2 nodes was interrupted by ${signal}`));
    expect(finished.code).toBe(code);
    await expectAllKilled(run);
    expectReadableStore(run);
    expect(run.workspace.readCurrentRun("results.edn")).toMatch(
      new RegExp(`:interrupted "interrupted by ${signal}.*:valid\\? :unknown`, "s"),
    );
  });

  it("even if one of them hangs", async () => {
    const run = await startRun("hang");
    run.cli.kill("SIGINT");
    expect((await run.cli.finished).code).toBe(130);
    await expectAllKilled(run);
    expectReadableStore(run);
  });

  it("even if a second signal forces the exit", async () => {
    const run = await startRun("never");
    run.cli.kill("SIGINT");
    run.cli.kill("SIGTERM");
    expect([130, 143]).toContain((await run.cli.finished).code);
    await expectAllKilled(run);
  });

  it("and exits with 255 if the workbench crashes", async () => {
    const run = await startRun("never", (directory) => {
      // The test creates this file once operations have completed.
      const crash = `import { existsSync } from "node:fs";
        setInterval(() => { if (existsSync(${JSON.stringify(join(directory, "crash"))})) throw new Error("boom"); }, 20);`;
      writeFileSync(join(directory, "crash.mjs"), crash);
      return pathToFileURL(join(directory, "crash.mjs")).href;
    });
    writeFileSync(join(run.workspace.path, "crash"), "");
    const finished = await run.cli.finished;
    expect(finished.err).toContain("glomers crashed: Error: boom");
    expect(finished.code).toBe(255);
    await expectAllKilled(run);
    expectReadableStore(run);
    expect(run.workspace.readCurrentRun("results.edn")).toContain(":valid? :unknown");
  });
});
