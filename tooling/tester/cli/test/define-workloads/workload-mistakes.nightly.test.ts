/** An endless loop in a workload file is stopped by a limit in real time. */

import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import {
  type CliResult,
  fixture,
  glomersInChild,
  isAlive,
  useTempDirectories,
  waitFor,
} from "../utils/glomers.ts";
import { ACQUIRE_STEP, CHOICE, expectMistake, LOCK, MODEL } from "../utils/workload-mistakes.ts";

const createDirectory = useTempDirectories();

test("a generator that loops forever in a program's worker thread is not blamed on the program", async () => {
  const { path } = createDirectory();
  writeFileSync(join(path, "lock.ts"), LOCK.replace(CHOICE, "(() => { for (;;); })()"));
  const args = ["test", "-w", "./lock.ts", "--module", fixture("local-locks.mjs")];
  const result = await glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, path, ...args);
  expectMistake(result, LOCK, CHOICE, "generate does not return");
});

describe("an endless loop", () => {
  const LOOP = "for (;;);";
  const inStep = LOCK.replace(ACQUIRE_STEP, `() => {\n${LOOP}\n}`);
  const withFunction = (name: string) => LOCK.replace(MODEL, `  ${name}() {\n${LOOP}\n},\n${MODEL}`);
  const server = ["--module", fixture("lock-server.mjs"), "--time-limit", "1", "--seed", "1"];
  const program = ["--module", fixture("local-locks.mjs"), "--seeds", "1"];

  function runWith(source: string, path: string, ...args: readonly string[]): Promise<CliResult> {
    writeFileSync(join(path, "lock.ts"), source);
    return glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, path, ...args);
  }

  test.each([
    ["at the top level", `${LOCK}\n${LOOP}`, "test", server, "the workload file does not finish loading"],
    ["in a step", inStep, "test", server, "model.step.acquire does not return"],
    ["in the invariant", withFunction("*invariant"), "test", server, "invariant does not return"],
    ["in a step that a worker thread calls", inStep, "sweep", program, "model.step.acquire does not return"],
  ])("%s is reported with its line", async (_, source, command, subject, message) => {
    const result = await runWith(source, createDirectory().path, command, "-w", "./lock.ts", ...subject);
    expect(result.err).toMatch(/It says nothing about the nodes\.\n$/);
    expectMistake({ ...result, out: "" }, source, LOOP, message);
  });

  test.skipIf(process.platform !== "linux")("in the generator leaves no process of a node", async () => {
    const { path } = createDirectory();
    const pids = join(path, "pids");
    mkdirSync(pids);
    const source = LOCK.replace("if (last?", `${LOOP}\nif (last?`);
    const node = ["--node-count", "1", "--bin", fixture("stubborn.mjs"), "--", pids];
    const result = await runWith(source, path, "test", "-w", "./lock.ts", ...node);
    expectMistake(result, source, LOOP, "generate does not return");
    // stubborn.mjs names a file after its own pid, and one after its child's.
    const started = readdirSync(pids).map(Number).filter(Number.isInteger);
    expect(started).toHaveLength(2);
    await waitFor(() => expect(started.filter(isAlive)).toEqual([]));
  });
});
