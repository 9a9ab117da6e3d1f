/**
 * Builds a part's report from the *shown run*, which is the run that decided the verdict. Experiments and
 * shrinking happen here, once the verdict is known. `describe-valid-runs.ts` builds the report if that run
 * has no problem.
 */

import { findLimitWitness, hasEndedInStorm, type Part, type Verdict } from "@gossip-glomers/challenges";
import { explainRequirementViolation, type Finding, hasExecution } from "@gossip-glomers/diagnostics";
import type { StoredPart } from "@gossip-glomers/engine/stored";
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
import { SEEKING_CAUSE, SHRINKING } from "../../print/progress.ts";
import { EMPTY_REPORT, type Report } from "../part-result.ts";
import { describeValidRuns } from "./describe-valid-runs.ts";
import type { ProgressListener } from "./part-progress.ts";
import { renderFailure } from "./render-failure.ts";
import { addWarning } from "./warnings.ts";

export function getShownRun(verdict: Verdict, runs: readonly ExecutedRun[]): ExecutedRun {
  const shown = runs.find(({ planned }) => planned.name === verdict.run);
  if (shown === undefined) throw new Error(`getShownRun: the ${verdict.run} run was not made`);
  return shown;
}

export async function explainVerdict(
  verdict: Verdict,
  runs: readonly ExecutedRun[],
  task: PartTask,
  context: PartContext,
  onProgress: ProgressListener,
): Promise<Report> {
  const { directory, interruption } = context;
  const shown = getShownRun(verdict, runs);
  // Close the other runs first, so that the shown run is stored last and becomes `store/latest`.
  for (const other of runs) if (other !== shown) other.close();
  // Leave out the process run, whose warnings depend on the machine, and the run without services, whose
  // warnings are about a fault that the challenge does not have.
  const others = runs.filter(
    (other) => other !== shown && !["process", "no services"].includes(other.planned.name),
  );

  let report: Report;
  if (shown.evidence.problem === null && verdict.missed.length === 0) {
    report = await describeValidRuns(verdict, shown, others, task, directory, interruption.signal);
  } else if (verdict.environmentProblem?.cause === "overload") {
    // Skip the explanation, because it would blame the node for replies that the tester delayed.
    const folder = shown.save();
    writePartFile(folder, toStoredPart(task.part, verdict, null));
    return { ...EMPTY_REPORT, store: displayPath(folder, directory), again: shown.run.again };
  } else {
    report = await explainFailedRun({ verdict, runs, shown, others }, task, context, onProgress);
  }
  return describeCloseVerdict(verdict).reduce(addWarning, report);
}

interface JudgedRuns {
  readonly verdict: Verdict;
  readonly runs: readonly ExecutedRun[];
  readonly shown: ExecutedRun;
  /** The other runs whose findings belong in the report. */
  readonly others: readonly ExecutedRun[];
}

async function explainFailedRun(
  { verdict, runs, shown, others }: JudgedRuns,
  task: PartTask,
  { directory, interruption, version, isWorthShrinking }: PartContext,
  onProgress: ProgressListener,
): Promise<Report> {
  const { planned, evidence } = shown;

  function storeWithViolation(run: CompletedRun) {
    const folder = shown.save(run);
    const violation = explainUnmetRequirement(verdict, runs, run);
    // The report opens with the violation, unless the run's only error is a data race.
    const lead = evidence.isOnlyRace ? null : violation;
    writePartFile(folder, toStoredPart(task.part, verdict, verdict.outcome === "failed" ? lead : null));
    const hasFindings = run.outcome.kind === "judged" && run.outcome.judged.findings.length > 0;
    const needsCodeForLead = lead !== null && (hasExecution(lead) || !hasFindings);
    return { folder, reported: needsCodeForLead ? withOnlyFinding(run, lead) : run, violation, lead };
  }
  const { onStep, ...shrinkProgress } = showExplanationProgress(verdict, shown.run, onProgress);
  const { run, folder, violation, lead, shrunk } = await explainFailure(shown.run, {
    ...planSourceLines(verdict, shown),
    signal: interruption.signal,
    isVerdictFinal: true,
    store: storeWithViolation,
    onStep,
    smallRun: { version, isWanted: isWorthShrinking, ...shrinkProgress },
  });

  const earlierRace = evidence.isOnlyRace ? undefined : others.find((other) => other.evidence.isOnlyRace);
  const racingRun = earlierRace?.run ?? null;
  const store = displayPath(folder, directory);
  const failure = {
    part: task.part,
    verdict,
    planned,
    evidence,
    failedPart: toStoredPart(task.part, verdict, lead),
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
    const violationFindings = describeRun(withOnlyFinding(run, violation), codeFolder, directory).findings;
    // List the violation first, or second if the report opens with a data race.
    findings.splice(evidence.isOnlyRace ? 1 : 0, 0, ...violationFindings);
  }
  return { ...result, ...rendered, findings, logs: findLogs(run, store), notes: [] };
}

/** Returns the record of a part that did not pass, which is stored with the shown run. */
function toStoredPart({ id }: Part, verdict: Verdict, finding: Finding | null): StoredPart {
  const { run, shortfalls, screenShortfalls } = verdict;
  const outcome = verdict.outcome === "failed" ? "failed" : "not judged";
  return { challenge: id, run, outcome, shortfalls, screenShortfalls, finding };
}

/** Shows that the search for the cause has begun, and returns the callbacks that show its later steps. */
function showExplanationProgress(verdict: Verdict, run: CompletedRun, onProgress: ProgressListener) {
  // If the smoke run failed, use a generic message. Users do not know that this run exists.
  const shortfall = verdict.run === "smoke" ? "The test failed." : verdict.screenShortfalls.join("; ");
  const known = verdict.outcome === "failed" ? (renderEarlyHeadline(run.outcome) ?? `✗ ${shortfall}`) : null;
  function showStep(step: number, activity: string): void {
    onProgress({
      known,
      stage: SEEKING_CAUSE,
      text: `step ${step} of 3: ${activity}`,
      isOnlyForTerminal: true,
    });
  }
  onProgress({ known, text: SEEKING_CAUSE });
  showStep(1, "finding the lines that sent messages");
  return {
    onStep(step: "experiments" | "code"): void {
      if (step === "experiments") showStep(2, "trying variants of the run");
      else showStep(3, "tracing your code");
    },
    onStart: () => onProgress({ known, text: SHRINKING }),
    onBudgetUsed: (fraction: number) =>
      onProgress({ known, stage: SHRINKING, fraction, text: "", isOnlyForTerminal: true }),
  };
}

/**
 * Decides how much of the run to repeat in order to find the lines that sent its messages. A run that only
 * missed a limit is large, so in that case we trace just the messages that the report cites.
 */
function planSourceLines(
  verdict: Verdict,
  { run, planned, evidence, conditions }: ExecutedRun,
): SourceLineOptions {
  const limits = { maxMessages: planned.budget?.maxMessages };
  if (run.outcome.kind === "crashed" || !run.omitsSourceLines) return { limits };
  if (hasEndedInStorm(run.outcome)) {
    // Give the repeat the original run's budget, because only a budget stops nodes that resend endlessly.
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
