/** An interrupted run must leave no processes, and a readable store. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { useTempDirectories } from "../utils/glomers.ts";
import {
  expectAllKilled,
  expectCleanInterruption,
  expectReadableStore,
  startRun,
} from "../utils/interrupted-run.ts";

const createDirectory = useTempDirectories();

describe.concurrent("an interrupted run kills its nodes", () => {
  it("and stores an unknown verdict on SIGTERM", async () => {
    await expectCleanInterruption(createDirectory(), "SIGTERM", 143);
  });

  it("even if one of them hangs", async () => {
    const run = await startRun(createDirectory(), "hang");
    run.cli.kill("SIGINT");
    expect((await run.cli.finished).code).toBe(130);
    await expectAllKilled(run);
    expectReadableStore(run);
  });

  it("even if a second signal forces the exit", async () => {
    const run = await startRun(createDirectory(), "never");
    run.cli.kill("SIGINT");
    run.cli.kill("SIGTERM");
    expect([130, 143]).toContain((await run.cli.finished).code);
    await expectAllKilled(run);
  });

  it("and exits with 255 if glomers crashes", async () => {
    const run = await startRun(createDirectory(), "never", (directory) => {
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
