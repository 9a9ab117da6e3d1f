/** Runs the Python programs of the tests about lines, races and waits, with and without a recorder. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { verifyFindings } from "@gossip-glomers/diagnostics/testing/proofs";
import { parseTestArguments, runAndJudge } from "@gossip-glomers/engine";
import type { Recorder } from "@gossip-glomers/host/record/recorder";
import { assert, expect, onTestFinished } from "vitest";
import type { PythonProgram } from "../src/program.ts";
import { loadProgram } from "../src/worker.ts";

export function readFixture(name: string): string {
  return readFileSync(join(import.meta.dirname, "fixtures", name), "utf8");
}

/** Finds the line of `node.py` that is marked `# at: name`. */
export function locate(text: string, name: string): string {
  const index = text.split("\n").findIndex((line) => line.endsWith(`# at: ${name}`));
  if (index < 0) throw new Error(`no line is marked ${name}`);
  return `node.py:${index + 1}`;
}

/** Loads a program for the current test. The returned function runs it and verifies every finding. */
export function loadJudged(program: PythonProgram) {
  const loaded = loadProgram(program);
  onTestFinished(() => loaded.close?.());
  return async (flags: string | readonly string[], seed = 1, recorder?: Recorder) => {
    const args = typeof flags === "string" ? flags.split(" ") : flags;
    const workload = args[0] === "-w" ? [] : ["-w", "unique-ids"];
    const options = parseTestArguments([...workload, "--module", program.root, ...args]);
    const createNodes = recorder
      ? await loaded.prepareRecording?.(options, recorder)
      : loaded.prepareRun(options, false);
    assert(createNodes, "the program cannot be recorded");
    const { environment } = createNodes(() => {});
    const outcome = await runAndJudge({ options, seed, environment, ...(recorder && { trace: recorder }) });
    if (outcome.kind === "crashed") throw new Error(outcome.reason);
    expect(verifyFindings(outcome.judged.findings, outcome.events, () => []).problems).toEqual([]);
    return { ...outcome.judged, events: outcome.events };
  };
}
