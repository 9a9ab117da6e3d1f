/** The playground and the terminal agree on the runs that both make. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { PartTask } from "@gossip-glomers/cli/testing/internals";
import { Interruption, runPart } from "@gossip-glomers/cli/testing/internals";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import {
  createWorkspace,
  editSolution,
  type GradingRun,
  getPart,
  getStep,
  gradeStep,
  loadServer,
  NULL_OBSERVER,
  prepareRun,
  runWorkspace,
  WRONG_SOLUTIONS,
} from "@gossip-glomers/playground/testing";
import { afterAll, expect, test } from "vitest";

/** The other steps' official tests take many seconds each. */
const STEP_IDS = ["1", "3b", ...includeIfNightly("3a", "3c", "4")];

const directory = mkdtempSync(join(tmpdir(), "glomers-test-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns the name of the failing run, or null, like `gradeInTerminal`. */
async function gradeInPlayground(step: string, code: string): Promise<string | null> {
  // Only the playground has the lesson's short run. Use the solution for that run, so that it always passes.
  const execute = ({ planned, options, seed }: GradingRun) =>
    runWorkspace(
      { step, options, seed, code: planned === null ? editSolution(step) : code },
      { isGrading: true, planned },
    );
  const grade = await gradeStep(getStep(step), execute, [1]);
  return grade?.failure?.run.planned?.name ?? null;
}

async function gradeInTerminal(step: string, code: string): Promise<string | null> {
  const compiled = prepareRun({ ...createWorkspace(getStep(step)), code });
  if (compiled.kind === "stopped") throw new Error(compiled.headline);
  const task: PartTask = {
    part: getPart(getStep(step)),
    subject: { kind: "module", file: "server.ts", args: [] },
    isGuess: false,
    seed: 1,
    testArguments: [],
    isOfficialOnly: false,
    isVirtualOnly: true,
    overlapsWith: "none",
    store: "store",
    storesPassingRuns: false,
    presentation: {
      colours: false,
      columns: 100,
      interactive: false,
      isVerbose: false,
      isOwnProgram: true,
    },
  };
  const server = loadServer(compiled.code, NULL_OBSERVER);
  const context = {
    directory,
    interruption: new Interruption(() => {}),
    version: "0",
    isWorthShrinking: async () => false,
    waitUntilAlone: async () => {},
  };
  const program = {
    subject: task.subject,
    notify() {},
    load: async () => ({ kind: "function", server }) as const,
    loadProcess: () => Promise.reject(new Error("the playground has no process")),
  };
  const result = await runPart(task, program, context, () => {});
  if (result.kind !== "decided") throw new Error("the part has no verdict");
  return result.verdict.outcome === "passed" ? null : result.verdict.run;
}

test.each([
  ...STEP_IDS.map((step) => ({ step, mistake: "is right", edits: [] })),
  ...WRONG_SOLUTIONS.filter(({ step }) => STEP_IDS.includes(step)),
])("step $step, with a node that $mistake", async ({ step, edits }) => {
  const code = editSolution(step, ...edits);
  expect(await gradeInPlayground(step, code)).toBe(await gradeInTerminal(step, code));
});
