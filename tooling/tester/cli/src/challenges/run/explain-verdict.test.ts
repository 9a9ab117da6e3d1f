import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decide, getFirstConditions, planRuns } from "@gossip-glomers/challenges";
import { createCrashedOutcome, parseTestArguments } from "@gossip-glomers/engine";
import { type ExecutedRun, listEvidence } from "@gossip-glomers/runner/parts/execute-plan";
import type { PartContext, PartTask } from "@gossip-glomers/runner/parts/task";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { expect, it, onTestFinished } from "vitest";
import { Interruption } from "../../terminal/interruption.ts";
import { getPart } from "../results.fixture.ts";
import { explainVerdict } from "./explain-verdict.ts";

const PART = getPart("1");
const TEST = createBuiltInTest(
  { kind: "function", server() {} },
  parseTestArguments(["-w", "echo", "--bin", "node", "--node-count", "1"]),
  1,
);

const TASK: PartTask = {
  part: PART,
  subject: { kind: "module", file: "node.mjs", args: [] },
  isGuess: false,
  seed: 1,
  testArguments: [],
  isOfficialOnly: true,
  isVirtualOnly: false,
  overlapsWith: "none",
  store: "store",
  storesPassingRuns: false,
  presentation: { colours: false, columns: 100, interactive: false, isVerbose: false, isOwnProgram: true },
};

const CONTEXT: PartContext = {
  directory: process.cwd(),
  interruption: new Interruption(() => {}),
  version: "0.0.0",
  isWorthShrinking: async () => false,
  async waitUntilAlone() {},
};

it("stores a run that overloaded the tester as not judged, and reports nothing about its nodes", async () => {
  const directory = mkdtempSync(join(tmpdir(), "overload-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const runs = planRuns(PART, { isOfficialOnly: true }).map(
    (planned): ExecutedRun => ({
      planned,
      run: {
        ...TEST,
        outcome: createCrashedOutcome([], "late"),
        again: "again",
        machineLoad: null,
        omitsSourceLines: false,
        files: [],
      },
      evidence: {
        run: planned.name,
        status: "invalid",
        problem: "invalid",
        metrics: [],
        environmentProblem: { cause: "overload", reason: "too much traffic" },
      },
      conditions: getFirstConditions("real"),
      facts: { hasFailed: true },
      unexplained: [],
      moved: null,
      save: () => directory,
      close() {},
    }),
  );
  const verdict = decide(PART, listEvidence(runs));
  expect(verdict.outcome).toBe("not judged");
  const report = await explainVerdict(verdict, runs, TASK, CONTEXT, () => {});
  expect(report).toMatchObject({
    text: "",
    findings: [],
    store: expect.stringContaining("overload-"),
    again: "again",
  });
  expect(readFileSync(join(directory, "row.json"), "utf8")).toContain("not judged");
});
