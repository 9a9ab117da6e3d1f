/** Builds a part's result for `--json` and `--junit`, from the run that decided its verdict. */
import {
  describeError,
  describeMessage,
  type PartSummary,
  type ResolveLocation,
  type ResultVerdict,
  type TestResult,
} from "@gossip-glomers/report/terminal";
import { toTestResult } from "@gossip-glomers/runner/result/result";
import type { PartResult } from "../part-result.ts";

const VERDICTS: { readonly [outcome in PartSummary["outcome"]]: ResultVerdict } = {
  passed: "passed",
  failed: "failed",
  "not judged": "unknown",
  "not run": "unknown",
  "not solved": "unknown",
};

export function describePart(
  graded: PartSummary,
  result: PartResult | undefined,
  resolveLocation: ResolveLocation,
): TestResult {
  const name = graded.part.id;
  const verdict = VERDICTS[graded.outcome];
  if ("reason" in graded || result?.kind !== "decided") {
    const reason = "reason" in graded ? graded.reason : graded.outcome;
    const findings = [describeError(reason, resolveLocation)];
    return {
      name,
      verdict: verdict === "failed" ? "error" : verdict,
      findings,
      page: null,
      store: null,
      again: null,
    };
  }
  const { shortfalls, environmentProblem } = result.verdict;
  const findings = [...result.report.findings];
  // A part can fail without an error finding, for example by missing a limit. Add a finding that gives the
  // reason.
  const isExplained = verdict === "passed" || findings.some(({ severity }) => severity === "error");
  if (!isExplained)
    findings.unshift({
      ...describeMessage("disqualified", shortfalls.join("; ")),
      cause: environmentProblem?.reason ?? "",
    });
  const { movedRuns } = result;
  const { condition = null } = result.report;
  return {
    ...toTestResult(name, result.report, graded.measures),
    verdict,
    findings,
    ...(condition !== null && { condition: { id: condition.id, text: condition.text } }),
    ...(movedRuns !== undefined && { movedRuns }),
  };
}
