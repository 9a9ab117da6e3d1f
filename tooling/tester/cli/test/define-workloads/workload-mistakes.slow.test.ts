/**
 * If a workload file has a mistake, the command reports the line and exits with 254. The node gets no
 * verdict.
 */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type CliResult, fixture, glomers, glomersInChild, useTempDirectories } from "../utils/glomers.ts";
import { ACQUIRE_STEP, CHOICE, explainMistake, LOCK, MODEL } from "../utils/workload-mistakes.ts";

const createDirectory = useTempDirectories();

function testWith(source: string): Promise<CliResult> {
  const { path } = createDirectory();
  writeFileSync(join(path, "lock.ts"), source);
  return glomers(
    path,
    "test",
    "-w",
    "./lock.ts",
    "--module",
    fixture("lock-server.mjs"),
    "--time-limit",
    "2",
    "--seed",
    "1",
  );
}

/** Expects the command to print only the error that the mistake raises in this process. */
async function expectReported(result: CliResult, source: string): Promise<void> {
  expect(result).toEqual({ code: 254, out: "", err: `${await explainMistake(source)}\n` });
}

// The quick tests cover every kind of mistake. These cases cover each place that catches mistakes.
test.each([
  ["the file's syntax", 'name: "lock",', 'name: "lock" "service",'],
  ["the generator", CHOICE, "last.request.lock"],
  ["the generator's randomness", CHOICE, "String(Math.random())"],
  ["the generator's clock", CHOICE, "String(Date.now(), new Date())"],
  ["the model", ACQUIRE_STEP, "() => Promise.reject(1)"],
  ["the invariant", MODEL, `  invariant: () => true,\n${MODEL}`],
  ["the final operations", MODEL, `  final: () => ({ type: "release" }),\n${MODEL}`],
])("a mistake in %s ends the command", async (_, from, to) => {
  const source = LOCK.replace(from, to);
  await expectReported(await testWith(source), source);
});

test("a mistake in an imported file is reported there, also by check and sweep", async () => {
  const { path } = createDirectory();
  writeFileSync(
    join(path, "steps.ts"),
    "export function acquire(): never {\n  throw new Error('to do');\n}\n",
  );
  writeFileSync(
    join(path, "lock.ts"),
    `import { acquire as step } from "./steps.js";\n${LOCK.replace(ACQUIRE_STEP, "step")}`,
  );
  writeFileSync(
    join(path, "history.edn"),
    '{:process 0, :type :invoke, :f :acquire, :value ["a" 0]} {:process 0, :type :ok, :f :acquire}',
  );
  for (const args of [
    ["check", "history.edn"],
    ["sweep", "--module", fixture("lock-server.mjs")],
  ]) {
    const { code, err } = await glomers(path, ...args, "-w", "lock.ts");
    expect(err).toMatch(/^steps\.ts:2: model\.step\.acquire .*Error: to do\n {2}2 \| throw new Error/);
    expect(code).toBe(254);
  }
});

test("a generator that throws in a program's worker thread is not blamed on the program", async () => {
  const { path } = createDirectory();
  const source = LOCK.replace(CHOICE, "null.length");
  writeFileSync(join(path, "lock.ts"), source);
  const args = ["test", "-w", "./lock.ts", "--module", fixture("local-locks.mjs")];
  const result = await glomersInChild({}, path, ...args);
  await expectReported(result, source);
});
