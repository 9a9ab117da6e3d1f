/** The result of a run, from which a command derives its JSON and its JUnit report. */

import type { Metrics } from "@gossip-glomers/challenges";
import { hasFailed, type Status } from "@gossip-glomers/engine/data";
import type { ResultVerdict, TestResult } from "@gossip-glomers/report/terminal";

/** Plain data, so that a child process can send it. */
export interface Result extends Omit<TestResult, "name" | "verdict" | "measures" | "condition"> {
  readonly status: Status;
}

/** Returns the result as `--json` and `--junit` show it. */
export function toTestResult(
  name: string,
  { status, findings, busy, page, store, again }: Result,
  metrics: Metrics,
): TestResult {
  return {
    name,
    verdict: toVerdict(status),
    findings,
    ...(busy !== undefined && { busy }),
    page,
    store,
    again,
    measures: Object.fromEntries(metrics),
  };
}

function toVerdict(status: Status): ResultVerdict {
  if (hasFailed(status)) return "failed";
  return status === "valid" ? "passed" : "unknown";
}
