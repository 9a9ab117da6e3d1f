/** The source of a correct workload, the texts that tests replace in it, and the check of the report. */

import { readFileSync } from "node:fs";
import { parseTestArguments, WorkloadError } from "@gossip-glomers/engine/data";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { loadWorkloadFile } from "@gossip-glomers/runner/workload/load-file";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect } from "vitest";
import { createServer } from "../fixtures/lock-server.mjs";
import type { CliResult } from "./glomers.ts";

export const LOCK: string = readFileSync(
  new URL("../define-workloads/workloads/lock.ts", import.meta.url),
  "utf8",
);

export const ACQUIRE_STEP =
  '(holder, { owner }) => (holder === null ? { state: owner } : { error: "locked" })';
export const CHOICE = 'random.choice(["a", "b"])';
export const MODEL = "  model: {";

/** Loads a workload file and runs it on a correct server, in this thread. Returns the message of the error. */
export async function explainMistake(source: string): Promise<string> {
  const subject = { kind: "function", server: createServer({ bug: "none" }) } as const;
  try {
    const workload = loadWorkloadFile("./lock.ts", createProject({ "lock.ts": source }), null);
    const args = ["-w", "./lock.ts", "--module", "any", "--time-limit", "2"];
    const options = parseTestArguments(args, [], undefined, workload);
    await runTest({ subject, workload, invariants: null, options, seed: 1 });
  } catch (error) {
    if (error instanceof WorkloadError) return error.message;
    throw error;
  }
  throw new Error("The workload has no mistake.");
}

/** @param marker - a text of the source, on the line of the mistake */
export function expectExplanation(text: string, source: string, marker: string, message: string): void {
  const line = source.slice(0, source.indexOf(marker)).split("\n").length;
  expect(text.split("\n")[0]).toContain(message);
  expect(text).toMatch(new RegExp(`^lock\\.ts:${line}: `));
  expect(text).toContain("This is a mistake in the workload. It says nothing about the nodes.");
}

export function expectMistake(
  { code, out, err }: CliResult,
  source: string,
  marker: string,
  message: string,
): void {
  expectExplanation(err, source, marker, message);
  expect({ code, out }).toEqual({ code: 254, out: "" });
}
