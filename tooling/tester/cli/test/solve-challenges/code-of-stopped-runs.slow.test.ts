/** Recording executed lines takes a second run, which is wasted unless the report lists them. */

import { planRuns } from "@gossip-glomers/challenges";
import { explainRequirementViolation } from "@gossip-glomers/diagnostics";
import { saveCode } from "@gossip-glomers/runner/explain/save-code";
import { isBetweenNodes } from "@gossip-glomers/trace";
import { assert, expect, onTestFinished, test, vi } from "vitest";
import { createPart, execute } from "../utils/extra-tests.ts";
import { useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

async function runUntilMessageLimit() {
  const { part, executor } = await createPart("3d", "no-retry");
  const plan = planRuns(part)
    .filter(({ kind }) => kind === "official")
    .map((run) => ({ ...run, budget: { maxMessages: 500, minMessagesPerOp: 50 } }));
  const [executed] = await execute(part, plan, executor);
  assert(executed?.evidence.isOverBudget);
  return executed.run;
}

test.each([
  { kind: "missed-limit", repeats: 0 },
  { kind: "disqualified", repeats: 1 },
] as const)("a run stopped at its limit gets $repeats repeats for a $kind finding", async (expected) => {
  const completed = await runUntilMessageLimit();
  const { outcome, subject } = completed;
  assert(outcome.kind === "judged" && subject.kind === "module");
  const { run } = outcome.judged;
  const cited = [...run.messages.values()].find(isBetweenNodes);
  assert(cited !== undefined);
  const violation = { headline: "", because: "", messages: [cited.id] };
  const findings = explainRequirementViolation(run, expected.kind, violation);
  // Like `explainVerdict`, replace the interruption with the finding.
  const judged = { ...outcome.judged, findings, interrupted: null };
  const perform = vi.spyOn(subject.pool, "perform");
  onTestFinished(() => perform.mockRestore());

  const { signal } = new AbortController();
  await saveCode({ ...completed, outcome: { ...outcome, judged } }, createDirectory().path, signal);

  expect(perform).toHaveBeenCalledTimes(expected.repeats);
});
