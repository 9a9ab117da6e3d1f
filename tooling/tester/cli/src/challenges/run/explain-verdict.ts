/**
 * Stores and reports the run that decided the verdict. Experiments and shrinking happen here, once the
 * verdict is known.
 */

import {
  describeEnvironmentProblem,
  findLimitWitness,
  hasEndedInStorm,
  type Verdict,
} from "@gossip-glomers/challenges";
import {
  explainRequirementViolation,
  type Finding,
  hasExecution,
  showsException,
} from "@gossip-glomers/diagnostics";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import {
  describeCloseVerdict,
  describeMissedLimits,
  explainMissedLimits,
  type ResultFinding,
} from "@gossip-glomers/report/terminal";
import { explainFailure } from "@gossip-glomers/runner/explain/explain-failure";
import type { SourceLineOptions } from "@gossip-glomers/runner/explain/source-lines";
import type { ExecutedRun } from "@gossip-glomers/runner/parts/execute-plan";
import type { PartContext, PartTask } from "@gossip-glomers/runner/parts/task";
import { describeRun } from "@gossip-glomers/runner/result/describe-run";
import { findLogs } from "@gossip-glomers/runner/run/find-logs";
import { renderEarlyHeadline } from "@gossip-glomers/runner/run/format-progress";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { writePartFile } from "@gossip-glomers/runner/store/part-file";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { SEEKING_CAUSE, SHRINKING } from "../../print/progress.ts";
import { EMPTY_REPORT, type Report } from "../part-result.ts";
import type { ProgressListener } from "./part-progress.ts";
import { renderFailure } from "./render-failure.ts";
import { warnOfUnansweredRequests } from "./unanswered.ts";
import { describeUntested } from "./untested.ts";
import { addWarning, listException, listFindings, listWarnings, warnOfAdvisoryTest } from "./warnings.ts";

export function getShownRun(verdict: Verdict, runs: readonly ExecutedRun[]): ExecutedRun {
  const shown = runs.find(({ planned }) => planned.name === verdict.run);
  if (shown === undefined) throw new Error(`getShownRun: the ${verdict.run} run was not made`);
  return shown;
}

export async function explainVerdict(
  verdict: Verdict,
  runs: readonly ExecutedRun[],
  task: PartTask,
  { directory, interruption: { signal }, version, isWorthShrinking }: PartContext,
  onProgress: ProgressListener,
): Promise<Report> {
  const shown = getShownRun(verdict, runs);
  // The shown run is stored last, so that it is `store/latest`.
  for (const other of runs) if (other !== shown) other.close();
  // Leave out the process run, whose warnings depend on the machine, and the run without services, whose
  // warnings are about a fault that the challenge does not have.
  const others = runs.filter(
    (other) => other !== shown && !["process", "no services"].includes(other.planned.name),
  );
  const addCloseWarnings = (report: Report) => describeCloseVerdict(verdict).reduce(addWarning, report);
  if (shown.evidence.problem === null && verdict.missed.length === 0)
    return addCloseWarnings(await describeValidRuns(verdict, shown, others, task, directory, signal));
  const { planned, evidence } = shown;
  const outcome = verdict.outcome === "failed" ? "failed" : "not judged";
  const { shortfalls, screenShortfalls } = verdict;
  const part = { challenge: task.part.id, run: planned.name, outcome, shortfalls, screenShortfalls } as const;
  // Skip the report, because it would blame the node for replies that the tester delayed.
  if (verdict.environmentProblem?.cause === "overload") {
    const folder = shown.save();
    writePartFile(folder, { ...part, finding: null });
    return { ...EMPTY_REPORT, store: displayPath(folder, directory), again: shown.run.again };
  }

  // If the smoke run failed, use a generic message. Users do not know that this run exists.
  const shortfall = verdict.run === "smoke" ? "The test failed." : verdict.screenShortfalls.join("; ");
  const known =
    verdict.outcome === "failed" ? (renderEarlyHeadline(shown.run.outcome) ?? `✗ ${shortfall}`) : null;
  onProgress({ known, text: SEEKING_CAUSE });
  function showStep(step: number, activity: string): void {
    onProgress({
      known,
      stage: SEEKING_CAUSE,
      text: `step ${step} of 3: ${activity}`,
      isOnlyForTerminal: true,
    });
  }
  function storeWithViolation(run: CompletedRun) {
    const folder = shown.save(run);
    const violation = explainUnmetRequirement(verdict, runs, run);
    const lead = evidence.isOnlyRace ? null : violation;
    writePartFile(folder, { ...part, finding: outcome === "failed" ? lead : null });
    const hasFindings = run.outcome.kind === "judged" && run.outcome.judged.findings.length > 0;
    const reported = lead !== null && (hasExecution(lead) || !hasFindings) ? withOnlyFinding(run, lead) : run;
    return { folder, reported, violation, lead };
  }
  showStep(1, "finding the lines that sent messages");
  const { run, folder, violation, lead, shrunk } = await explainFailure(shown.run, {
    ...planSourceLines(verdict, shown),
    signal,
    isVerdictFinal: true,
    store: storeWithViolation,
    onStep: (step) =>
      step === "experiments" ? showStep(2, "trying variants of the run") : showStep(3, "tracing your code"),
    smallRun: {
      version,
      isWanted: isWorthShrinking,
      onStart: () => onProgress({ known, text: SHRINKING }),
      onBudgetUsed: (fraction) =>
        onProgress({ known, stage: SHRINKING, fraction, text: "", isOnlyForTerminal: true }),
    },
  });

  const racingRun = evidence.isOnlyRace
    ? null
    : (others.find((other) => other.evidence.isOnlyRace)?.run ?? null);
  const store = displayPath(folder, directory);
  const failure = {
    part: task.part,
    verdict,
    planned,
    evidence,
    failedPart: { ...part, finding: lead },
    violation,
    racingRun,
    folder,
    store,
    shrunk,
  };
  const rendered = renderFailure(run, failure, task.presentation);

  const result = describeRun(run, folder, directory, shrunk);
  const findings = [...result.findings];
  if (racingRun !== null && !findings.some(isRace))
    findings.push(...describeRun(racingRun, null, directory).findings.filter(isRace));
  if (violation !== null) {
    const codeFolder = hasExecution(violation) ? folder : null;
    const described = describeRun(withOnlyFinding(run, violation), codeFolder, directory).findings;
    findings.splice(evidence.isOnlyRace ? 1 : 0, 0, ...described);
  }
  return addCloseWarnings({ ...result, ...rendered, findings, logs: findLogs(run, store), notes: [] });
}

/** A run that only missed a limit is large, so in that case we trace just the messages that the report cites. */
function planSourceLines(
  verdict: Verdict,
  { run, planned, evidence, conditions }: ExecutedRun,
): SourceLineOptions {
  const limits = { maxMessages: planned.budget?.maxMessages };
  if (run.outcome.kind === "crashed" || !run.omitsSourceLines) return { limits };
  if (hasEndedInStorm(run.outcome)) {
    // Endless resending is stopped only in a run with a budget, so the repeat needs the same one.
    const budget =
      conditions.hasBudget && run.subject.kind === "module" ? run.subject.runtime.budget : undefined;
    return { limits: { ...limits, budget } };
  }
  if (evidence.problem !== null || verdict.violation !== null) return { limits, cited: "any message" };
  const { judged } = run.outcome;
  const witness = findLimitWitness(judged.run, run.options.nodes.length, verdict.missed);
  // Leave the texts empty. Only the finding's steps are needed here, and computing the cause would scan all
  // messages.
  const cited = explainRequirementViolation(judged.run, "missed-limit", {
    headline: "",
    because: "",
    ...witness,
  });
  return { limits, cited };
}

function isRace({ kind }: ResultFinding): boolean {
  return kind === "data-race";
}

function withOnlyFinding(run: CompletedRun, finding: Finding): CompletedRun {
  const { outcome } = run;
  if (outcome.kind === "crashed") return run;
  const judged = { ...outcome.judged, findings: [finding], interrupted: null };
  return { ...run, outcome: { ...outcome, judged } };
}

/**
 * Builds a finding for a violated challenge requirement or for missed limits. The run's own findings never
 * report these problems. Missed limits are reported only if all results are correct.
 *
 * @param shownRun - the run named in the verdict, with source lines added to its messages
 */
function explainUnmetRequirement(
  verdict: Verdict,
  runs: readonly ExecutedRun[],
  shownRun: CompletedRun,
): Finding | null {
  const { violation, missed, metrics, isOverBudget, shortfalls } = verdict;
  if (violation !== null && shownRun.outcome.kind === "judged")
    return explainRequirementViolation(shownRun.outcome.judged.run, "disqualified", violation)[0] ?? null;
  const official =
    verdict.run === "official" ? shownRun : runs.find(({ planned }) => planned.kind === "official")?.run;
  const { problem, isOnlyRace } = getShownRun(verdict, runs).evidence;
  if (missed.length === 0 || official?.outcome.kind !== "judged" || (problem !== null && !isOnlyRace))
    return null;

  const { run, interrupted } = official.outcome.judged;
  const { nodes } = official.options;
  const limits = describeMissedLimits(verdict, new Map(metrics)).join(" ") || `${shortfalls.join("; ")}.`;
  const headline = isOverBudget ? `At least ${limits} The run was ${interrupted}.` : limits;
  const because = explainMissedLimits(run, nodes, missed).join(" ");
  const witness = findLimitWitness(run, nodes.length, missed);
  return explainRequirementViolation(run, "missed-limit", { headline, because, ...witness })[0] ?? null;
}

/** Describes the official test, and adds one warning of each kind from the other runs. */
async function describeValidRuns(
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
    const isShown = listFindings(other.run).some(
      (finding) => showsException(finding) || !warnings.some(({ kind }) => kind === finding.kind),
    );
    if (!isShown) continue;
    const { run: otherRun } = await explainFailure(other.run, { signal, isVerdictFinal: true });
    validRuns.push(otherRun);
    warnings.push(...describeRun(otherRun, null, directory).findings);
  }
  const findings = warnings.filter(
    (warning) => warning === warnings.find(({ kind }) => kind === warning.kind),
  );
  const untested = describeUntested(
    run,
    others.map(({ evidence }) => evidence),
    unconfirmed === undefined ? null : describeEnvironmentProblem(unconfirmed),
  );
  const notes = [...listWarnings(run, others), ...(untested === null ? [] : [untested])];
  const logs = folder === null ? undefined : findLogs(run, displayPath(folder, directory));
  const listing = presentation.isOwnProgram
    ? await listException(validRuns, presentation, signal)
    : undefined;
  const report = { ...EMPTY_REPORT, ...result, findings, pageUrl, logs, notes, listing };
  const warned = addWarning(report, warnOfUnansweredRequests([official, ...others]));
  return addWarning(warned, warnOfAdvisoryTest(others, directory));
}
