/** A mistake in a file of invariants is reported with its line, ends with 254, and gives the node no verdict. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type CliResult, fixture, glomers, glomersInChild, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();
const LOCK = join(import.meta.dirname, "workloads", "lock.ts");
const OPTIONS = ["-w", LOCK, "--invariants", "rules.ts", "--time-limit", "1"];
const SERVER = ["test", "--module", fixture("lock-server.mjs"), "--seed", "1"];

/** Returns a directory with a file of invariants, whose second line is `line`. */
function writeInvariants(line: string): string {
  const { path } = createDirectory();
  writeFileSync(join(path, "rules.ts"), `// Rules\n${line}\n`);
  return path;
}

function expectMistake({ code, err }: CliResult, message: string): void {
  expect(err).toContain(`rules.ts:2: ${message}`);
  expect(err).toContain("This is a mistake in the invariants file. It says nothing about the nodes.");
  expect(err).not.toContain("the workload");
  expect(code).toBe(254);
}

test.each([
  ["has a syntax error", "export default { a b };"],
  ["cannot import ./absent", 'import "./absent";'],
  ["threw Error: to do", 'throw new Error("to do");'],
])("a file that %s is called the invariants file", async (problem, line) => {
  expectMistake(
    await glomers(writeInvariants(line), ...SERVER, ...OPTIONS),
    `the invariants file ${problem}`,
  );
});

const IN_MONITOR = 'export default { "one holder": () => () => { for (;;); } };';
const STUCK_INVARIANT = 'the invariant "one holder" does not return';
const PROGRAM = ["sweep", "--module", fixture("local-locks.mjs"), "--seeds", "1"];

test.each([
  ["at the top level", "for (;;);", SERVER, "the invariants file does not finish loading"],
  ["in a monitor", IN_MONITOR, SERVER, STUCK_INVARIANT],
  ["in a monitor that a worker thread calls", IN_MONITOR, PROGRAM, STUCK_INVARIANT],
])("an endless loop %s is stopped, and reported with its line", async (_, line, command, message) => {
  const path = writeInvariants(line);
  expectMistake(await glomersInChild({ GLOMERS_STEP_SECONDS: "1" }, path, ...command, ...OPTIONS), message);
});
