/**
 * Renders the report of a failed part, in one of two forms: brief (one screen), or in full for `--verbose`.
 *
 * The report opens with its *lead*: the headline and cause of the finding that explains the verdict. That is
 * either one of the run's own findings, or a *violation* of a requirement that only the challenge has.
 */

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
  describeLoggedErrors,
  type Finding,
  hasExecution,
  render as renderPhrase,
} from "@gossip-glomers/diagnostics";
import type { RunResult } from "@gossip-glomers/engine";
import type { StoredPart } from "@gossip-glomers/engine/stored";
import {
  findReason,
  type Headline,
  listBriefFindings,
  listFindings,
  summarizeRun,
} from "@gossip-glomers/report";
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
import { describeRealModulesCaveat } from "@gossip-glomers/runner/run/real-modules";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { readRecordedCode } from "@gossip-glomers/runner/store/code-file";
import { buildDebugCommand } from "@gossip-glomers/runner/store/debug-command";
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
  /** The part's verdict, as it is stored with the run. */
  readonly failedPart: StoredPart;
  /** An earlier run of this part that showed a data race, although its results were correct. */
  readonly racingRun: CompletedRun | null;
  readonly folder: string;
  /** The run's folder, for display. */
  readonly store: string;
  readonly shrunk: ShrunkRun | null;
}

type Explanation = Pick<
  Report,
  | "text"
  | "lead"
  | "busy"
  | "reminder"
  | "basis"
  | "condition"
  | "pageUrl"
  | "withholdsRemedy"
  | "wallClockDay"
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
  const caveat = describeRealModulesCaveat(run);
  if (caveat !== null) preface.push(wrap(caveat, presentation));

  if (outcome.kind === "crashed") {
    const code = readRecordedCode(folder);
    const paragraphs = [
      ...preface,
      renderCrash(outcome, { machineLoad, code, columns, isBrief: !isVerbose }),
      ...mentionEarlierRace(failure, presentation),
    ];
    if (isVerbose || !isOwnProgram) {
      const label = getAgainLabel(presentation);
      paragraphs.push(renderRunLocation(store, again, label, getCommandColumns(presentation)));
    }
    return { text: paragraphs.join("\n\n"), basis, condition, pageUrl: null };
  }

  const { judged } = outcome;
  const page = writePage(folder, judged);
  const runWithPart = { ...judged, part: failure.failedPart };
  const finding = findReason(runWithPart) ?? null;
  // Use the shrunk run only when reporting the first finding, because we shrink no other finding.
  const shrunk = !isVerbose && finding === judged.findings[0] ? failure.shrunk : null;
  const findings = listBriefFindings(runWithPart, shrunk?.judged ?? null);
  const summary = summarizeRun(runWithPart);
  const { headline, because } = (finding && findings[0]?.story) ?? summary;
  const lead = { headline, because };
  const analysed = { ...failure, shrunk, page, finding, findings, lead, busy: summary.busy };
  const renderReport = isVerbose ? renderInFull : renderBriefly;
  const { text, reminder } = renderReport(judged, analysed, presentation);
  // The verbose report already prints the date.
  const wallClockDay = isVerbose ? undefined : judged.wallClockDay;
  return {
    text: [...preface, text].join("\n\n"),
    lead: addLoggedException(lead, judged, finding),
    busy: summary.busy,
    reminder,
    basis,
    condition,
    pageUrl: page,
    withholdsRemedy: withholdsRemedy(finding),
    wallClockDay,
  };
}

/**
 * Appends a logged exception to the lead. The lead is repeated if the report scrolls off the screen, and the
 * exception is often the report's most useful detail.
 */
function addLoggedException(lead: Headline, { run }: RunResult, finding: Finding | null): Headline {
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
function withholdsRemedy(finding: Finding | null): boolean {
  return finding?.story.phrases.because.some(({ id }) => id === "stale-service-read") === true;
}

/** Lists the findings, starting with the one in the headline. Empty if the headline comes from no finding. */
function listReasons({ outcome }: CompletedRun, failure: Failure): readonly Finding[] {
  if (outcome.kind === "crashed") return [];
  const runWithPart = { ...outcome.judged, part: failure.failedPart };
  return findReason(runWithPart) === undefined ? [] : listFindings(runWithPart);
}

function quoteCondition(condition: Condition | null): string {
  return condition === null ? "" : `To pass: ${condition.text.replaceAll("’", "'")}`;
}

/** Explains how an extra test differs from the official test. Returns "" for any other run. */
function describeSituation(extraTest: PlannedRun, isVerbose: boolean): string {
  if (extraTest.kind !== "extra" || extraTest.difference === null) return "";
  if (isVerbose && !extraTest.addsPartition && extraTest.name !== "process")
    return `This extra test forces a situation that is possible in the official test, but rare. ${extraTest.difference}`;
  return extraTest.difference;
}

/**
 * Lists the official test's metrics if the main finding is a data race. The official test runs despite a
 * race.
 */
function listFiguresAfterRace(
  { part, evidence, verdict, violation }: Failure,
  presentation: Presentation,
): readonly string[] {
  if (!evidence.isOnlyRace || listRequirements(part).length === 0) return [];
  const figures = `Official test: ${describeMeasures(part, new Map(verdict.metrics))}.`;
  const lines = verdict.isOverBudget ? [] : [figures];
  if (violation !== null) lines.push(`✗ ${violation.story.headline} ${violation.story.because}`.trim());
  return lines.map((line) => wrap(line, presentation));
}

/** A failure whose run was judged, with the findings that its report shows. */
interface AnalysedFailure extends Failure {
  readonly page: string | null;
  /** The reason for the failure, if a finding explains it. */
  readonly finding: Finding | null;
  /** The findings for the brief report. */
  readonly findings: readonly Finding[];
  readonly lead: Headline;
  /** A note that the machine was busy during the run. See `RunSummary.busy`. */
  readonly busy: string | undefined;
}

type RenderedReport = Required<Pick<Report, "text" | "reminder">>;

function renderBriefly(
  judged: RunResult,
  failure: AnalysedFailure,
  presentation: Presentation,
): RenderedReport {
  const { part, folder, store, page, shrunk, finding } = failure;
  const style = createStyle(presentation.colours, presentation.columns);
  const isFirst = finding === judged.findings[0];
  const headline = renderLead(
    style.palette.red(`✗ ${part.id}`),
    failure.lead,
    failure.findings,
    style,
    findEarlierRace(failure),
  );
  const busyNote = renderBusyNote(failure.busy, style);
  const lead = [...busyNote, headline, ...listFiguresAfterRace(failure, presentation)].join("\n");
  // Code is recorded only for a requirement violation or the first finding.
  const hasCode = isFirst || (finding !== null && hasExecution(finding));
  const code = hasCode ? readRecordedCode(folder) : null;
  const screen = finding === null ? lead : renderScreen(judged, { lead, finding, code, shrunk }, style);
  const reminder = finding === null ? [] : renderScreenReminder(judged, { finding, code, shrunk }, style);
  if (presentation.isOwnProgram) return { text: screen, reminder };

  const commandColumns = getCommandColumns(presentation);
  const fields = [...renderDate(judged, style.columns)];
  if (page !== null) fields.push(renderCommand("HTML", page));
  fields.push(renderCommand("More", buildCheckCommand(store), commandColumns));
  fields.push(renderCommand("Again", judged.again, commandColumns));
  return { text: `${screen}\n\n${fields.join("\n")}`, reminder };
}

function renderInFull(
  judged: RunResult,
  failure: AnalysedFailure,
  presentation: Presentation,
): RenderedReport {
  const { folder, store, page, finding } = failure;
  const { headline, because } = finding?.story ?? failure.lead;
  const style = createStyle(presentation.colours, presentation.columns);
  const isOwnFinding = finding !== null && judged.findings.includes(finding);
  const code = readRecordedCode(folder);
  // Show a violation's code with the violation, not with the run's first warning.
  const violationCode = finding !== null && hasExecution(finding) ? code : null;
  const details = renderRunDetails(judged, {
    store,
    page,
    colours: presentation.colours,
    columns: presentation.columns,
    commandColumns: getCommandColumns(presentation),
    debugCommand: buildDebugCommand(store, judged),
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
    ...listFiguresAfterRace(failure, presentation),
    ...mentionEarlierRace(failure, presentation),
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

function mentionEarlierRace(failure: Failure, presentation: Presentation): readonly string[] {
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
