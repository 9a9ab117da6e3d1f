/** Helpers for the tests of mistakes in a file of invariants. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { TempDirectory } from "./glomers.ts";
import { type CliResult, fixture } from "./glomers.ts";

const LOCK = join(import.meta.dirname, "../define-workloads/workloads", "lock.ts");
export const OPTIONS: readonly string[] = ["-w", LOCK, "--invariants", "rules.ts", "--time-limit", "1"];
export const SERVER: readonly string[] = ["test", "--module", fixture("lock-server.mjs"), "--seed", "1"];

/** Writes a file of invariants, whose second line is `line`. Returns the directory's path. */
export function writeInvariants({ path }: TempDirectory, line: string): string {
  writeFileSync(join(path, "rules.ts"), `// Rules\n${line}\n`);
  return path;
}

export function expectMistake({ code, err }: CliResult, message: string): void {
  expect(err).toContain(`rules.ts:2: ${message}`);
  expect(err).toContain("This is a mistake in the invariants file. It says nothing about the nodes.");
  expect(err).not.toContain("the workload");
  expect(code).toBe(254);
}
