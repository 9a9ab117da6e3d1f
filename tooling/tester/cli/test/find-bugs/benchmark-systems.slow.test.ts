/** Proves that each bug in the benchmark's systems is reachable, whether or not a sweep finds it. */
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { describe, expect, test } from "vitest";
import { type Bug, SCRIPT_ARGS, SYSTEMS, writeSystem } from "../../bench/system-bugs.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { type CliResult, glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

describe.each([...SYSTEMS.slice(0, 1), ...includeIfNightly(...SYSTEMS.slice(1))])("$name", (system) => {
  function runScript(script: readonly string[], bug?: Bug): Promise<CliResult> {
    const { path } = createDirectory();
    const program = writeSystem(system, join(path, "program"), bug);
    const lines = script.flatMap((line) => ["--at", line]);
    return glomers(
      path,
      "test",
      "-w",
      system.workload,
      "--module",
      program,
      "--json",
      // With --verbose, a failure is not shrunk.
      "--verbose",
      ...SCRIPT_ARGS,
      ...lines,
    );
  }

  const bugs = [...system.bugs.slice(0, 1), ...includeIfNightly(...system.bugs.slice(1))];

  test.each(bugs)("the script for $name fails with the bug, and passes without it", async (bug) => {
    const broken = await runScript(bug.script, bug);
    expect(broken.code, broken.out + broken.err).toBe(exitCode.invalid);
    const correct = await runScript(bug.script);
    expect(correct.code, correct.out + correct.err).toBe(exitCode.valid);
  });
});
