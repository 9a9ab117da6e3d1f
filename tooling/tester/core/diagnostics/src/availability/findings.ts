/** Explains a run in which fewer operations succeeded than `--availability` requires. */

import type { AvailabilityAnalysis } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { explainFirstFailure } from "../replies/failed-operation.ts";
import { listFailures } from "../stats/expected-failures.ts";
import { phrase } from "../wording/phrase.ts";

export function explainAvailability(
  run: Run,
  { requiredFraction, missed, invoked }: AvailabilityAnalysis,
): readonly Finding[] {
  const [first] = listFailures(run);
  const headline = phrase("too-few-succeeded", {
    failedCount: missed,
    totalCount: invoked,
    requiredShare: requiredFraction,
  });
  // `first` can be undefined even if `missed` is positive, because `missed` also counts operations that never
  // completed.
  const example = first === undefined ? { steps: [] } : explainFirstFailure(run, first);
  return buildFindings(run, "unavailable", "error", [buildCase({ headline, ...example })]);
}
