import type { Evidence } from "@gossip-glomers/engine";
import { type RowResult, renderResultsSummary } from "@gossip-glomers/report/terminal";
import { expect, it } from "vitest";
import { exitCode } from "../../cli/exit-code.ts";
import { type ChallengeResult, createErrorResult } from "../challenge-result.ts";
import { createResult, getChallenge } from "../results.fixture.ts";
import { exitCodeForResults, tabulateRows } from "./tabulate.ts";

const row = getChallenge("1");

function result(last?: ChallengeResult): RowResult {
  const results = new Map(last === undefined ? [] : [[row.id, { ...last, tookMs: 0 }]]);
  const [actual] = tabulateRows([row], results);
  if (actual === undefined) throw new Error("no result");
  return actual;
}

const invalid: Partial<Evidence> = { status: "invalid", problem: "invalid" };
const interference = { cause: "load", reason: "the run waited for a processor for 900 of 5000 ms" } as const;
const passed = result(createResult(row, {}));
const failed = result(createResult(row, invalid));
const inconclusive = result(createResult(row, { ...invalid, interference }));
const notRun = result();
const open: RowResult = { outcome: "not solved", row: getChallenge("1"), reason: "no packages/echo" };

it("a row that is not judged says why", () => {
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
  expect(renderResultsSummary([passed])).toBe("1 part passed.");
  expect(renderResultsSummary([passed, passed, failed, inconclusive, notRun, open])).toBe(
    "2 parts passed, 1 failed, 1 not judged, 1 not run, 1 not solved yet.",
  );
});
