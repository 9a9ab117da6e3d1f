/**
 * Renders the short report (the "screen") for a failure: headline, cause, logged errors, other failures,
 * story, code, and node warnings. `glomers check` shows the rest. Nothing is truncated, so a long story or
 * listing makes it longer.
 */
import {
  describeLoggedErrors,
  describeOptionWarnings,
  expandAroundTopic,
  type Finding,
  listIndependentErrors,
  listNodeWarnings,
  preferWholeRun,
  type Story,
} from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import type { Run, RunCode } from "@gossip-glomers/trace";
import { citeExecutedLines } from "../code/cite-lines.ts";
import { toFailure } from "../code/failure.ts";
import { describeShrunkRun } from "../summary/describe-run.ts";
import { renderExecutedLines, renderSendingLines } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import {
  renderAlsoFound,
  renderBeneathLead,
  renderOtherSilentNodes,
  renderQuotes,
  renderWarningLine,
} from "./findings.ts";
import { renderInterference } from "./interference.ts";
import { renderListingReminder } from "./listing-reminder.ts";
import { renderCompactDiagram } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";
import { joinParagraphs, wrapText } from "./text.ts";

/** A smaller run with the same failure. */
export interface ShrunkRun {
  readonly judged: JudgedRun;
  readonly code: RunCode | null;
}

interface Screen {
  /** The status, the headline and the cause. They describe the shrunk run, if there is one. */
  readonly lead: string;
  readonly finding: Finding;
  readonly code: RunCode | null;
  /** If set, the shrunk run's story is shown instead of the finding's. */
  readonly shrunk?: ShrunkRun | null | undefined;
}

type Judged = Pick<JudgedRun, "run" | "valid" | "findings">;

/** The contents of the short report, after choosing between the original and the shrunk run. */
interface Content extends Pick<Screen, "finding" | "code"> {
  /** The run that the story is about. */
  readonly run: Run;
  /** The lines that head the diagram of a shrunk run. */
  readonly caption: readonly string[];
}

export function renderScreen(judged: Judged, screen: Screen, style: Style): string {
  const warnings = listNodeWarnings(judged.run, screen.finding, judged.findings);
  return joinParagraphs([
    [renderFailure(judged, screen, style)],
    warnings.map((warning) => renderWarningLine(warning, style)),
  ]);
}

/** Renders the rows to print beneath the headline and cause, where a long report repeats them. */
export function renderScreenReminder(
  judged: Judged,
  screen: Omit<Screen, "lead">,
  style: Style,
): readonly string[] {
  const { finding, code, run } = chooseContent(judged, screen, style);
  return code === null ? [] : renderListingReminder(toFailure(finding, run), code, run, style);
}

function chooseContent({ run }: Judged, screen: Omit<Screen, "lead">, style: Style): Content {
  const { shrunk, code } = screen;
  const shrunkFinding = shrunk?.judged.findings[0];
  if (!shrunk || shrunkFinding === undefined) {
    const [finding = screen.finding] = preferWholeRun(run, [screen.finding], "screen");
    return { run, caption: [], finding, code };
  }
  const caption = wrapText(`${describeShrunkRun(shrunk.judged)}:`, style.columns);
  // Add related messages to the story even if it already names a cause. In a small run, the wrong cause may
  // fit by coincidence.
  const finding = expandAroundTopic(shrunk.judged.run, shrunkFinding) ?? shrunkFinding;
  return { run: shrunk.judged.run, caption, finding, code: shrunk.code };
}

function renderFailure(judged: Judged, screen: Screen, style: Style): string {
  const content = chooseContent(judged, screen, style);
  const shownFinding = screen.shrunk?.judged.findings[0] ?? screen.finding;
  const cause = renderInterference(content.finding, content.code, content.run, style);
  const opening = [screen.lead, ...cause, ...renderOtherSilentNodes(shownFinding, style)];
  for (const { sentence, isEcho } of describeLoggedErrors(judged.run, screen.finding)) {
    // Skip log lines that only repeat a service's error, such as a missing key. Correct nodes log these too,
    // and the line does not say which call failed.
    if (!isEcho) opening.push(renderBeneathLead(sentence, style));
  }
  for (const warning of describeOptionWarnings(judged.run)) opening.push(renderBeneathLead(warning, style));
  for (const error of listIndependentErrors(screen.finding, judged.findings)) {
    // Skip data races, which `lead` already shows with their source lines.
    if (error.kind !== "data-race") opening.push(renderAlsoFound(error, style));
  }
  return renderContent(judged, opening.join("\n"), content, style);
}

function renderContent(judged: Judged, lead: string, content: Content, style: Style): string {
  const { run, caption, code } = content;
  const { story } = content.finding;
  const steps = citeExecutedLines(story.steps, code, run);
  const diagram = [...caption, ...renderCompactDiagram(steps, style)];
  const givenPaths = steps.flatMap(({ source }) => source?.file ?? []);
  const failure = toFailure(content.finding, run);
  const listing = code === null ? [] : renderExecutedLines(failure, code, run, style, { givenPaths });
  const hasListing = listing.length > 0;
  const sendingLines = code === null || hasListing ? [] : renderSendingLines(story, code, style);
  const quotes = renderQuotes(listQuotes(story, hasListing), style);
  const isBesideShrunkRun = run !== judged.run;
  const traffic = renderConversation(judged, style, { isBrief: hasListing, isBesideShrunkRun });
  return joinParagraphs([[lead], diagram, quotes, listing, sendingLines, traffic]);
}

/**
 * Lists the quotes that are not shown elsewhere. The lead already shows logged errors, and the listing, if
 * any, shows source lines.
 */
function listQuotes({ quotes = [], phrases }: Story, hasListing: boolean): readonly string[] {
  const shown = hasListing ? ["code", "log"] : ["log"];
  return quotes.filter((_, index) => !shown.some((view) => view === phrases.quotes[index]?.repeats));
}
