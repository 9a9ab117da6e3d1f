/** Renders the report of a failed challenge. */

import {
  type Condition,
  type Evidence,
  findHeadlineCondition,
  listRequirements,
  type Part,
  type PlannedRun,
  type Verdict,
} from "@gossip-glomers/challenges";
import {
  abridgeFindings,
  describeLoggedErrors,
  type Finding,
  hasExecution,
  render as renderPhrase,
} from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine";
import type { Headline } from "@gossip-glomers/report";
import {
  createStyle,
  describeMeasures,
  escapeControls,
  renderBusyNote,
  renderCode,
  renderCommand,
  renderCrash,
  renderDate,
  renderEvidence,
  renderLead,
  renderRunDetails,
  renderRunLocation,
  renderScreen,
  renderScreenReminder,
  type ShrunkRun,
  wrapText,
} from "@gossip-glomers/report/terminal";
import type { Presentation } from "@gossip-glomers/runner/parts/task";
import { warnOfRealModules } from "@gossip-glomers/runner/run/real-modules";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { debugCommandFor } from "@gossip-glomers/runner/store/blame";
import { readCodeFile } from "@gossip-glomers/runner/store/code-file";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { buildCheckCommand } from "../../print/print-run.ts";
import { getCommandColumns } from "../../terminal/command-layout.ts";
import type { Report } from "../part-result.ts";

interface Failure {
  readonly part: Part;
  readonly verdict: Verdict;
  readonly planned: PlannedRun;
  readonly evidence: Evidence;
  /** A requirement violation, or the missed limits. */
  readonly violation: Finding | null;
  /** The finding that fails the part. Null if the run's first error is the reason. */
  readonly lead: Finding | null;
  /** An earlier run of this part that showed a data race, although its results were correct. */
  readonly racingRun: CompletedRun | null;
  readonly folder: string;
  /** The run's folder, for display. */
  readonly store: string;
  readonly shrunk: ShrunkRun | null;
}

/** Why a challenge has failed. */
interface Reason {
  readonly headline: string;
  readonly because: string;
  readonly finding: Finding | null;
}

type Explanation = Pick<
  Report,
  "text" | "lead" | "reminder" | "basis" | "condition" | "pageUrl" | "withholdsRemedy" | "wallClockDay"
>;

/** Writes the run's HTML report, and returns the text for the terminal. */
export function renderFailure(run: CompletedRun, failure: Failure, presentation: Presentation): Explanation {
  const { outcome, again, machineLoad } = run;
  const { planned, verdict, folder, store } = failure;
  const { columns, isVerbose, isOwnProgram } = presentation;
  const situation = verdict.violation === null ? describeSituation(planned, isVerbose) : "";
  const condition = findHeadlineCondition(failure.part, listReasons(run, failure), verdict.condition);
  const basis = `${situation} ${quoteCondition(condition)}`.trim();
  // Omit the preface when testing the user's own program. That report prints the same text in its conclusion.
  const preface = isOwnProgram || basis === "" ? [] : [wrap(basis, presentation)];
  const caveat = warnOfRealModules(run);
  if (caveat !== null) preface.push(wrap(caveat, presentation));

  if (outcome.kind === "crashed") {
    const code = readCodeFile(folder);
    const paragraphs = [
      ...preface,
      renderCrash(outcome, { machineLoad, code, columns, isBrief: !isVerbose }),
      ...nameEarlierRace(failure, presentation),
    ];
    if (isVerbose || !isOwnProgram) {
      const label = getAgainLabel(presentation);
      paragraphs.push(renderRunLocation(store, again, label, getCommandColumns(presentation)));
    }
    return { text: paragraphs.join("\n\n"), basis, condition, pageUrl: null };
  }

  const { judged } = outcome;
  const page = writePage(folder, judged);
  const reason = findReason(judged, failure);
  // Use the shrunk run only when reporting the first finding, because we shrink no other finding.
  const shrunk = !isVerbose && reason.finding === judged.findings[0] ? failure.shrunk : null;
  const { lead } = abridgeReason(judged, reason, shrunk);
  const stored = { ...failure, shrunk, page };
  const { text, reminder } = isVerbose
    ? renderInFull(judged, reason, stored, presentation)
    : renderBriefly(judged, reason, stored, presentation);
  // The verbose report already prints the date.
  const wallClockDay = isVerbose ? undefined : judged.wallClockDay;
  return {
    text: [...preface, text].join("\n\n"),
    lead: addLoggedException(lead, judged, reason),
    reminder,
    basis,
    condition,
    pageUrl: page,
    withholdsRemedy: withholdsRemedy(reason),
    wallClockDay,
  };
}

/** The lead is repeated once the report's top has scrolled away, and an exception is often its most useful part. */
function addLoggedException(lead: Headline, { run }: RunResult, { finding }: Reason): Headline {
  if (finding === null) return lead;
  const note = describeLoggedErrors(run, finding).find(({ isEcho, error }) => !isEcho && error.frame);
  return note === undefined
    ? lead
    : { ...lead, because: `${lead.because} ${renderPhrase(note.sentence)}`.trim() };
}

/**
 * Whether the report should hide the fix and leave it to the hints. We do this for stale reads from a
 * service, because avoiding them is the point of the challenge.
 */
function withholdsRemedy({ finding }: Reason): boolean {
  return finding?.story.phrases.because.some(({ id }) => id === "stale-service-read") === true;
}

/** Lists the findings, starting with the one in the headline. Empty if the headline comes from no finding. */
function listReasons({ outcome }: CompletedRun, failure: Failure): readonly Finding[] {
  if (outcome.kind === "crashed") return [];
  const { finding } = findReason(outcome.judged, failure);
  return finding === null ? [] : [finding, ...outcome.judged.findings.filter((other) => other !== finding)];
}

function quoteCondition(condition: Condition | null): string {
  return condition === null ? "" : `To pass: ${condition.text.replaceAll("’", "'")}`;
}

function describeSituation(extraTest: PlannedRun, isVerbose: boolean): string {
  if (extraTest.kind !== "extra" || extraTest.difference === null) return "";
  if (isVerbose && !extraTest.addsPartition && extraTest.name !== "process")
    return `This extra test forces a situation that is possible in the official test, but rare. ${extraTest.difference}`;
  return extraTest.difference;
}

function findReason({ status, findings }: RunResult, { lead, verdict }: Failure): Reason {
  const finding = lead ?? (status === "valid" ? undefined : findings[0]);
  if (finding === undefined)
    return { headline: `${verdict.screenShortfalls.join("; ")}.`, because: "", finding: null };
  return { headline: finding.story.headline, because: finding.story.because, finding };
}

/**
 * Lists the official test's metrics if the main finding is a data race. The official test runs despite a
 * race.
 */
function listFiguresBesideRace(
  { part, evidence, verdict, violation }: Failure,
  presentation: Presentation,
): readonly string[] {
  if (!evidence.isOnlyRace || listRequirements(part).length === 0) return [];
  const figures = `Official test: ${describeMeasures(part, new Map(verdict.metrics))}.`;
  const lines = verdict.isOverBudget ? [] : [figures];
  if (violation !== null) lines.push(`✗ ${violation.story.headline} ${violation.story.because}`.trim());
  return lines.map((line) => wrap(line, presentation));
}

interface AbridgedReason {
  readonly lead: Headline;
  readonly findings: readonly Finding[];
}

/** Shortens the headline, the cause and the findings for the brief report. */
function abridgeReason(judged: RunResult, reason: Reason, shrunk: ShrunkRun | null): AbridgedReason {
  const { finding } = reason;
  if (finding === null) return { lead: reason, findings: judged.findings };
  const others = judged.findings.filter((other) => other !== finding);
  const findings = abridgeFindings([finding, ...others], {
    shrunk: shrunk?.judged.findings,
    // If the run missed a performance limit, do not call it valid on Maelstrom. Maelstrom never checks those
    // limits.
    isValid:
      judged.status === "valid" && judged.fatalMistake === undefined && finding.kind !== "missed-limit",
  });
  const { headline, because } = findings[0]?.story ?? reason;
  return { lead: { headline, because }, findings };
}

type StoredFailure = Failure & { readonly page: string | null };

type RenderedReport = Required<Pick<Report, "text" | "reminder">>;

function renderBriefly(
  judged: RunResult,
  reason: Reason,
  failure: StoredFailure,
  presentation: Presentation,
): RenderedReport {
  const { part, folder, store, page, shrunk } = failure;
  const style = createStyle(presentation.colours, presentation.columns);
  const { finding } = reason;
  const isFirst = finding === judged.findings[0];
  const abridged = abridgeReason(judged, reason, shrunk);
  const headline = renderLead(
    style.palette.red(`✗ ${part.id}`),
    abridged.lead,
    abridged.findings,
    style,
    findEarlierRace(failure),
  );
  // Omit the busy-machine note for a requirement violation, which CPU load cannot cause.
  const busyNote = failure.verdict.violation === null ? renderBusyNote(judged, style) : [];
  const lead = [...busyNote, headline, ...listFiguresBesideRace(failure, presentation)].join("\n");
  // Code is recorded only for a requirement violation or the first finding.
  const code = isFirst || (finding !== null && hasExecution(finding)) ? readCodeFile(folder) : null;
  const screen = finding === null ? lead : renderScreen(judged, { lead, finding, code, shrunk }, style);
  const reminder = finding === null ? [] : renderScreenReminder(judged, { finding, code, shrunk }, style);
  if (presentation.isOwnProgram) return { text: screen, reminder };

  const commandColumns = getCommandColumns(presentation);
  const fields = [...renderDate(judged, style.columns)];
  if (page !== null) fields.push(renderCommand("Page", page));
  fields.push(renderCommand("More", buildCheckCommand(store), commandColumns));
  fields.push(renderCommand("Again", judged.again, commandColumns));
  return { text: `${screen}\n\n${fields.join("\n")}`, reminder };
}

function renderInFull(
  judged: RunResult,
  { headline, because, finding }: Reason,
  failure: StoredFailure,
  presentation: Presentation,
): RenderedReport {
  const { folder, store, page } = failure;
  const style = createStyle(presentation.colours, presentation.columns);
  const isOwnFinding = finding !== null && judged.findings.includes(finding);
  const code = readCodeFile(folder);
  // Show a violation's code with the violation, not with the run's first warning.
  const violationCode = finding !== null && hasExecution(finding) ? code : null;
  const details = renderRunDetails(judged, {
    store,
    page,
    colours: presentation.colours,
    columns: presentation.columns,
    commandColumns: getCommandColumns(presentation),
    debugCommand: debugCommandFor(store, judged),
    againLabel: getAgainLabel(presentation),
    code: violationCode === null ? code : null,
  });
  const reason = isOwnFinding ? [] : [wrap(`${headline} ${because}`.trim(), presentation)];
  if (finding !== null && !isOwnFinding) {
    const listing = renderCode(finding, violationCode, judged.run, style);
    reason.push(...renderEvidence([finding], style, true, listing));
  }
  const text = [
    ...reason,
    details,
    ...listFiguresBesideRace(failure, presentation),
    ...nameEarlierRace(failure, presentation),
  ].join("\n\n");
  const isRecorded = finding !== null && (finding === judged.findings[0] || violationCode !== null);
  return {
    text,
    reminder: isRecorded ? renderScreenReminder(judged, { finding, code, shrunk: null }, style) : [],
  };
}

function findEarlierRace({ racingRun }: Failure): Finding | null {
  if (racingRun?.outcome.kind !== "judged") return null;
  return racingRun.outcome.judged.findings.find(({ kind }) => kind === "data-race") ?? null;
}

function nameEarlierRace(failure: Failure, presentation: Presentation): readonly string[] {
  const race = findEarlierRace(failure);
  if (race === null) return [];
  return [wrap(`Also found, in an earlier run: ${escapeControls(race.story.headline)}`, presentation)];
}

function getAgainLabel({ isOwnProgram }: Presentation): string {
  return isOwnProgram ? "This run" : "Again";
}

function wrap(text: string, { columns }: Presentation): string {
  return wrapText(text, columns).join("\n");
}
