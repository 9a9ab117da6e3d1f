/** Kills at events, power losses and skewed clocks, in short sweeps and in scripts. */

import { splitShellWords } from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories } from "../utils/glomers.ts";
import { SMALL_RUNS, STORE } from "../utils/wal-store.ts";

const createDirectory = useTempDirectories();

function runScript(lines: readonly string[], variant: string) {
  const script = lines.flatMap((line) => ["--at", line]);
  const args = ["test", ...STORE, "--node-count", "1", "--seed", "1", ...script, "--", variant];
  return glomers(createDirectory().path, ...args);
}

test.each([
  ["reply-first", "kill"],
  ["no-sync", "power-loss"],
  ["trust-clock", "clock"],
])("a sweep finds %s with %s, and the run passes once it is fixed", async (bug, fault) => {
  const { path } = createDirectory();
  const search = ["--faults", fault, "--seeds", "30", "--max-failures", "1", "--budget", "0", "--json"];
  const { code, out } = await glomers(path, "sweep", ...STORE, ...SMALL_RUNS, ...search, "--", bug);
  expect(code).toBe(exitCode.invalid);
  const again = splitShellWords(JSON.parse(out).tests[0].again);
  const withoutBug = again.slice(1, again.indexOf("--"));
  expect((await glomers(path, ...withoutBug)).code).toBe(exitCode.valid);
});

test.each([
  ["before write", 4, []],
  ["after write", 5, []],
  ["after send write_ok", 4, []],
  ["after send write_ok 2", 5, ["2s n0 write [1 5]"]],
])("a kill %s keeps exactly what the node had done by then", async (point, value, laterWrites) => {
  const script = [
    "0s n0 write [1 4]",
    `0.5-0.6s kill n0 ${point}`,
    "1s n0 write [1 5]",
    ...laterWrites,
    "3s n0 read [1 nil]",
  ];
  const { code } = await runScript(script, "reply-first");
  expect(code).toBe(value === 5 ? exitCode.valid : exitCode.invalid);
});

test("a script's own fault excuses its only read, also when the run is checked again", async () => {
  const { path } = createDirectory();
  const script = ["--at", "0s n0 write [1 4]", "--at", "1s kill n0", "--at", "2s n0 read [1 nil]"];
  expect((await glomers(path, "test", ...STORE, "--node-count", "1", ...script)).code).toBe(exitCode.valid);
  expect((await glomers(path, "check", "store/latest")).code).toBe(exitCode.valid);
});
