/** Words the failure of a challenge, and the warnings of one that passed. */
import { type Finding, getTraits } from "@gossip-glomers/diagnostics";
import {
  type Breach,
  type Challenge,
  describeLoad,
  type Grade,
  type HardRun,
  type Metrics,
  type RunResult,
} from "@gossip-glomers/engine";
import {
  countRows,
  createStyle,
  describeMissedLimits,
  escapeControls,
  explainMissedLimits,
  renderBusyNote,
  renderCommand,
  renderCrash,
  renderLead,
  renderRunDetails,
  renderRunLocation,
  renderScreen,
  type ShrunkRun,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCommandColumns } from "../cli/command-layout.ts";
import type { Output } from "../cli/context.ts";
import { readCodeFile } from "../code/code-file.ts";
import { debugCommandFor } from "../debug/blame.ts";
import { writePage } from "../page/write-page.ts";
import { buildCheckCommand } from "../run/print-run.ts";
import type { CompletedRun } from "../run/run-test.ts";
import type { ChallengeResult, Conclusion } from "./challenge-result.ts";
import { findLeadingRace } from "./nodes-fault.ts";
import type { CompletedHardRun } from "./run-hard-runs.ts";

const WAITS_FOR_SEQ_KV =
  "The nodes keep asking seq-kv until it catches up. Maelstrom's does so by chance, but sequential consistency never promises it.";

/** The program's line above the screen; and below it a blank line, the verdict, Page, More and Again. */
const SURROUNDING_ROWS = 7;

/** How a failure is printed. It must survive JSON, because a child process may render it. */
export interface Presentation extends Pick<Output, "colours" | "columns" | "interactive"> {
  readonly isVerbose: boolean;
  /** The output for the user's own program ends with a conclusion, and the one command to run again. */
  readonly isOwnProgram: boolean;
}

interface Failure {
  readonly id: string;
  readonly grade: Grade;
  readonly metrics: Metrics;
  /** Null for the official run. */
  readonly hardRun: HardRun | null;
  readonly breach: Breach | null;
  /** An earlier run of the row that had a data race, and no wrong result. */
  readonly racingRun: CompletedRun | null;
  readonly folder: string;
  /** The run's folder, for display. */
  readonly store: string;
  readonly shrunk: ShrunkRun | null;
}

/** Why a challenge has failed. A breach or a missed limit is no finding of its run. */
interface Reason {
  readonly headline: string;
  readonly because: string;
  readonly finding: Finding | null;
}

type Explanation = Pick<ChallengeResult, "text"> & { readonly conclusion: Conclusion };

/** Writes the run's HTML report, and returns the text for the terminal. */
export function explainFailure(run: CompletedRun, failure: Failure, presentation: Presentation): Explanation {
  const { outcome, again, machineLoad } = run;
  const { hardRun, breach, folder, store } = failure;
  const { columns, isVerbose, isOwnProgram } = presentation;
  const basis = breach === null ? describeBasis(failure.id, hardRun, isVerbose) : "";
  const common = { hardRunName: hardRun?.name ?? null, basis };
  // The user's own program gets these lines in the conclusion.
  const preface = isOwnProgram || basis === "" ? [] : [wrap(basis, presentation)];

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
    return { text: paragraphs.join("\n\n"), conclusion: { ...common, page: null } };
  }

  const { judged } = outcome;
  const page = writePage(folder, judged);
  const reason = findReason(judged, failure);
  const render = isVerbose ? renderInFull : renderBriefly;
  const text = [...preface, render(judged, reason, { ...failure, page, basis }, presentation)].join("\n\n");
  return { text, conclusion: { ...common, page } };
}

function describeBasis(id: string, hardRun: HardRun | null, isVerbose: boolean): string {
  if (hardRun === null || hardRun.difference === null) return "";
  if (hardRun.askedBy !== null) {
    const page =
      hardRun.askedBy === id
        ? "The challenge's page"
        : `This challenge builds on ${hardRun.askedBy}, whose page`;
    return `${page} asks that the nodes also stay correct under partitions. ${hardRun.difference}`;
  }
  if (isVerbose)
    return `This short run does what the official run may do, but seldom does. ${hardRun.difference}`;
  return `${hardRun.difference} The official run may do so, too.`;
}

function findReason(judged: RunResult, { breach, grade, metrics }: Failure): Reason {
  if (breach !== null) return { headline: breach.headline, because: breach.because, finding: null };
  const { status, findings, run, header } = judged;
  // The findings of a valid run are warnings, of which only a malformed reply fails a challenge.
  const isValid = status === "valid";
  const finding = isValid ? findings.find(({ kind }) => kind === "malformed-reply") : findings[0];
  if (finding !== undefined) {
    return { headline: finding.story.headline, because: finding.story.because, finding };
  }
  // Missed limits matter only once the run is valid.
  const limits = isValid ? describeMissedLimits(grade, metrics) : [];
  if (limits.length === 0) return { headline: `${grade.shortfalls.join("; ")}.`, because: "", finding: null };
  const because = explainMissedLimits(run, header.nodes, grade.missed).join(" ");
  return { headline: limits.join(" "), because, finding: null };
}

type StoredFailure = Failure & Pick<Conclusion, "page" | "basis">;

function renderBriefly(
  judged: RunResult,
  reason: Reason,
  failure: StoredFailure,
  presentation: Presentation,
): string {
  const { id, folder, store, page, basis, shrunk } = failure;
  const style = createStyle(presentation.colours, presentation.columns);
  const { finding } = reason;
  const headline = renderLead(
    style.palette.red(`✗ ${id}`),
    reason,
    judged.findings,
    style,
    findEarlierRace(failure),
  );
  // No load causes a breach.
  const busyNote = failure.breach === null ? renderBusyNote(judged, style) : [];
  const lead = [...busyNote, headline].join("\n");
  // Only the first finding has its code recorded.
  const code = finding === judged.findings[0] ? readCodeFile(folder) : null;
  const reservedRows = SURROUNDING_ROWS + (basis === "" ? 0 : countRows(wrap(basis, presentation)));
  const screen =
    finding === null ? lead : renderScreen(judged, { lead, finding, code, reservedRows, shrunk }, style);
  if (presentation.isOwnProgram) return screen;

  const commandColumns = getCommandColumns(presentation);
  const fields = page === null ? [] : [renderCommand("Page", page)];
  fields.push(renderCommand("More", buildCheckCommand(store), commandColumns));
  fields.push(renderCommand("Again", judged.again, commandColumns));
  return `${screen}\n\n${fields.join("\n")}`;
}

function renderInFull(
  judged: RunResult,
  { headline, because, finding }: Reason,
  failure: StoredFailure,
  presentation: Presentation,
): string {
  const { folder, store, page } = failure;
  const details = renderRunDetails(judged, {
    store,
    page,
    colours: presentation.colours,
    columns: presentation.columns,
    commandColumns: getCommandColumns(presentation),
    debugCommand: debugCommandFor(store, judged),
    againLabel: getAgainLabel(presentation),
    code: readCodeFile(folder),
  });
  const reason = finding === null ? [wrap(`${headline} ${because}`.trim(), presentation)] : [];
  return [...reason, details, ...nameEarlierRace(failure, presentation)].join("\n\n");
}

function findEarlierRace({ racingRun }: Failure): Finding | null {
  return racingRun === null ? null : findLeadingRace(racingRun.outcome);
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

/** Returns one line for each kind of warning in the runs of a challenge that passed. */
export function listWarnings(
  row: Challenge,
  official: CompletedRun,
  hardRuns: readonly CompletedHardRun[],
): readonly string[] {
  const linesByKind = new Map<string, string>();
  const add = (kind: string, label: string, text: string): void => {
    if (!linesByKind.has(kind)) linesByKind.set(kind, `${label}: ${escapeControls(text)}`);
  };
  for (const finding of listFindings(official)) add(finding.kind, "warning", describeWarning(finding));
  for (const { hardRun, run, verdict } of hardRuns) {
    const label = `warning in the ${hardRun.name} run`;
    if (verdict === "waits for seq-kv") add(verdict, label, WAITS_FOR_SEQ_KV);
    for (const finding of listFindings(run)) add(finding.kind, label, describeWarning(finding));
  }
  const load = describeLoad(official.machineLoad, row);
  if (load !== null && listFindings(official).some((finding) => getTraits(finding).mayBeDueToLoad)) {
    add("load", "machine", `it was busy, which slows the nodes: ${load}`);
  }
  return [...linesByKind.values()];
}

function describeWarning({ story }: Finding): string {
  return `${story.headline} ${story.because}`.trim();
}

/** The findings of a valid run are warnings. Those of a hard run without that verdict only show its brevity. */
function listFindings({ outcome }: CompletedRun): readonly Finding[] {
  return outcome.kind === "judged" && outcome.judged.valid === true ? outcome.judged.findings : [];
}
