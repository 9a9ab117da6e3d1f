/** Explains a run in which fewer operations succeeded than `--availability` requires. */

import type { AvailabilityAnalysis, Run } from "@gossip-glomers/checkers";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { explainFirstFailure } from "../replies/failed-operation.ts";

export function explainAvailability(
  run: Run,
  { requiredFraction, missed, invoked }: AvailabilityAnalysis,
): readonly Finding[] {
  const first = run.history.find(
    ({ type, process }) => process !== "nemesis" && (type === "fail" || type === "info"),
  );
  const headline = {
    kind: "too-few-succeeded",
    failedCount: missed,
    totalCount: invoked,
    requiredShare: requiredFraction,
  } as const;
  return buildFindings(run, "unavailable", "error", [
    buildCase({ headline, ...(first === undefined ? { steps: [] } : explainFirstFailure(run, first)) }),
  ]);
}
