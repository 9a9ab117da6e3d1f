/** Adds a sweep to the command's result: one test per cause of failure, and one for all valid seeds. */
import { pluralize } from "@gossip-glomers/report";
import { describeMessage } from "@gossip-glomers/report/terminal";
import { describeTest } from "@gossip-glomers/runner/result/describe-run";
import type { StoredRun } from "@gossip-glomers/runner/run/run-and-store";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import type { SweepResults } from "@gossip-glomers/runner/sweep/results";
import type { Context } from "../terminal/context.ts";

/** @param examplesByCause - the shrunk run if there is one. An inconclusive run has the cause null. */
export function reportSweep(
  workload: string,
  examplesByCause: ReadonlyMap<string | null, StoredRun>,
  { tally, warnings }: SweepResults,
  { results, directory }: Context,
): void {
  for (const [cause, run] of examplesByCause) {
    const name = `${workload}: ${cause ?? "no verdict"}`;
    results?.add(() => {
      // A run that was not shrunk has no page yet.
      if (run.outcome.kind === "judged") writePage(run.folder, run.outcome.judged);
      return describeTest(name, run, run.folder, directory);
    });
  }
  if (tally.count("valid") === 0) return;
  const findings = [...warnings].map(([kind, { headline, again }]) => ({
    ...describeMessage(kind, headline),
    severity: "warning" as const,
    quotes: [again],
  }));
  const name = `${workload}: ${pluralize(tally.count("valid"), "valid seed")}`;
  results?.add(() => ({ name, verdict: "passed", findings, page: null, store: null, again: null }));
}
