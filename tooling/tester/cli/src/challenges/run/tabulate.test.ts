import type { Evidence } from "@gossip-glomers/challenges";
import { type PartSummary, renderScreenSummary } from "@gossip-glomers/report/terminal";
import { expect, it } from "vitest";
import { exitCode } from "../../terminal/exit-code.ts";
import { createErrorResult, type PartResult } from "../part-result.ts";
import { createResult, getPart } from "../results.fixture.ts";
import { exitCodeForResults, tabulateParts } from "./tabulate.ts";

const part = getPart("1");

function result(last?: PartResult): PartSummary {
  const results = new Map(last === undefined ? [] : [[part.id, { ...last, tookMs: 0 }]]);
  const [actual] = tabulateParts([part], results);
  if (actual === undefined) throw new Error("no result");
  return actual;
}

const invalid: Partial<Evidence> = { status: "invalid", problem: "invalid" };
const environmentProblem = {
  cause: "load",
  reason: "the run waited for a processor for 900 of 5000 ms",
} as const;
const passed = result(createResult(part, {}));
const failed = result(createResult(part, invalid));
const inconclusive = result(createResult(part, { ...invalid, environmentProblem }));
const notRun = result();
const open: PartSummary = { outcome: "not solved", part: getPart("1"), reason: "no packages/echo" };

it("a part that is not judged says why", () => {
  expect(inconclusive).toMatchObject({
    notes: ["the machine was too busy: the run waited for a processor for 900 of 5000 ms"],
  });
});

it("an interrupted challenge counts as not run, not as failed", () => {
  expect(notRun).toMatchObject({ outcome: "not run", reason: "interrupted before it started" });
  const cut = { kind: "interrupted", store: null } as const;
  expect(result(cut)).toMatchObject({ outcome: "not run", reason: "interrupted while running" });
});

it("a challenge fails if its process ends without a report", () => {
  expect(result(createErrorResult("It was killed.")).outcome).toBe("failed");
});

it.each([
  [[], exitCode.valid],
  [[passed, open], exitCode.valid],
  [[passed, inconclusive, notRun], exitCode.unknown],
  [[inconclusive, failed, passed], exitCode.invalid],
])("the worst result decides the exit code: %#", (results, code) => {
  expect(exitCodeForResults(results)).toBe(code);
});

it("the summary counts each outcome separately", () => {
  expect(renderScreenSummary([passed])).toBe("1 part passed.");
  expect(renderScreenSummary([passed, passed, failed, inconclusive, notRun, open])).toBe(
    "2 parts passed, 1 failed, 1 not judged, 1 not run, 1 not solved yet.",
  );
});

it("the summary does not count our variants among the parts", () => {
  const variant = { ...passed, part: getPart("3d+f") };
  const failedVariant = { ...failed, part: getPart("3e+f") };
  expect(renderScreenSummary([passed, variant, failedVariant])).toBe(
    "1 part passed. With faults added (+f), 1 variant passed, 1 failed.",
  );
  expect(renderScreenSummary([variant])).toBe("With faults added (+f), 1 variant passed.");
});
