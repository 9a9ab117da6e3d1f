/** Builds the report of a part whose deciding run is valid and within the limits. */
import { describeEnvironmentProblem, type Verdict } from "@gossip-glomers/challenges";
import { showsException } from "@gossip-glomers/diagnostics";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { ResultFinding } from "@gossip-glomers/report/terminal";
import { explainFailure } from "@gossip-glomers/runner/explain/explain-failure";
import type { ExecutedRun } from "@gossip-glomers/runner/parts/execute-plan";
import type { PartTask } from "@gossip-glomers/runner/parts/task";
import { describeRun } from "@gossip-glomers/runner/result/describe-run";
import { findLogs } from "@gossip-glomers/runner/run/find-logs";
import { writePartFile } from "@gossip-glomers/runner/store/part-file";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { EMPTY_REPORT, type Report } from "../part-result.ts";
import { warnOfUnansweredRequests } from "./unanswered.ts";
import { describeUntested } from "./untested.ts";
import {
  addWarning,
  listFindings,
  listWarnings,
  renderExceptionListing,
  warnOfAdvisoryTest,
} from "./warnings.ts";

/** Describes the official test, and adds one warning of each kind from the other runs. */
export async function describeValidRuns(
  { unconfirmed }: Verdict,
  official: ExecutedRun,
  others: readonly ExecutedRun[],
  { part, storesPassingRuns, presentation }: PartTask,
  directory: string,
  signal: AbortSignal,
): Promise<Report> {
  const { run } = await explainFailure(official.run, { signal, isVerdictFinal: true });
  const folder = storesPassingRuns ? official.save(run) : null;
  if (folder !== null)
    writePartFile(folder, { challenge: part.id, run: official.planned.name, outcome: "passed" });
  const pageUrl =
    folder !== null && run.outcome.kind === "judged" ? writePage(folder, run.outcome.judged) : null;
  const result = describeRun(run, folder, directory);
  const warnings = [...result.findings];
  const validRuns = [run];
  for (const other of others.filter(({ evidence }) => evidence.status === "valid")) {
    // Explaining a run is slow, so skip a run that has neither an exception nor a new kind of warning.
    const addsWarning = listFindings(other.run).some(
      (finding) => showsException(finding) || !warnings.some(({ kind }) => kind === finding.kind),
    );
    if (!addsWarning) continue;
    const { run: otherRun } = await explainFailure(other.run, { signal, isVerdictFinal: true });
    validRuns.push(otherRun);
    warnings.push(...describeRun(otherRun, null, directory).findings);
  }
  const isFirstOfKind = (warning: ResultFinding): boolean =>
    warning === warnings.find(({ kind }) => kind === warning.kind);
  const findings = warnings.filter(isFirstOfKind);
  const untested = describeUntested(
    run,
    others.map(({ evidence }) => evidence),
    unconfirmed === undefined ? null : describeEnvironmentProblem(unconfirmed),
  );
  const notes = [...listWarnings(run, others), ...(untested === null ? [] : [untested])];
  const logs = folder === null ? undefined : findLogs(run, displayPath(folder, directory));
  const listing = presentation.isOwnProgram
    ? await renderExceptionListing(validRuns, presentation, signal)
    : undefined;
  const report = { ...EMPTY_REPORT, ...result, findings, pageUrl, logs, notes, listing };
  const warned = addWarning(report, warnOfUnansweredRequests([official, ...others]));
  return addWarning(warned, warnOfAdvisoryTest(others, directory));
}
