/** The source of a correct workload, the texts that tests replace in it, and the check of the report. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import type { CliResult } from "./glomers.ts";

export const LOCK: string = readFileSync(new URL("workloads/lock.ts", import.meta.url), "utf8");

export const ACQUIRE_STEP =
  '(holder, { owner }) => (holder === null ? { state: owner } : { error: "locked" })';
export const CHOICE = 'random.choice(["a", "b"])';
export const MODEL = "  model: {";

export function expectMistake(
  { code, out, err }: CliResult,
  source: string,
  marker: string,
  message: string,
): void {
  const line = source.slice(0, source.indexOf(marker)).split("\n").length;
  expect(err.split("\n")[0]).toContain(message);
  expect(err).toMatch(new RegExp(`^lock\\.ts:${line}: `));
  expect(err).toContain("This is a mistake in the workload");
  expect({ code, out }).toEqual({ code: 254, out: "" });
}
