/**
 * Fits a failure on one screen: its headline and cause, logged errors, other failures, its story, the code, and the
 * conversation. The last two get the rows that the story leaves, but requests that nobody answered always get a line.
 * `glomers check` has the rest.
 *
 * A long story first loses references, and is folded further. It never loses a step: then the screen grows instead.
 */
import {
  abridgeFindings,
  describeLoggedErrors,
  expandToWholeRun,
  type Finding,
  listIndependentErrors,
  preferWholeRun,
  type Story,
} from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import type { Run, RunCode } from "@gossip-glomers/history";
import { citeExecutedLines } from "../code/cite-lines.ts";
import { describeShrunkRun } from "../summary/run-summary.ts";
import { renderExecutedLines, renderSendingLines, toFailure } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { quoteSentence } from "./escape.ts";
import { renderAlsoFound, renderBeneathLead, renderOtherSilentNodes, renderQuotes } from "./findings.ts";
import { renderCompactDiagram } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";
import { countRows, joinParagraphs, wrapText } from "./text.ts";

const SCREEN_ROWS = 30;

/** A listing that is short of rows may take this many beyond the screen. A terminal of 35 still has room for `--watch`. */
const SPARE_ROWS = 2;

/**
 * The story and the conversation make room for the preferred rows, which show two handlers. The adequate ones show one,
 * and are worth the spare rows. For the minimum, the screen grows.
 */
const LISTING_ROWS = { min: 4, adequate: 6, preferred: 8 };

/** Above the steps stand a blank line and the names of the lanes. */
const DIAGRAM_FRAME_ROWS = 2;

/** A smaller run with the same failure. */
export interface ShrunkRun {
  readonly judged: JudgedRun;
  readonly code: RunCode | null;
}

interface Screen {
  /** The status, the headline and the cause. */
  readonly lead: string;
  readonly finding: Finding;
  readonly code: RunCode | null;
  /** The number of rows that the caller prints above and below. */
  readonly reservedRows: number;
  /** Its story replaces that of the finding. */
  readonly shrunk?: ShrunkRun | null | undefined;
}

type Judged = Pick<JudgedRun, "run" | "valid" | "findings">;

/** The parts of a screen, once its story is chosen. */
interface Content extends Omit<Screen, "shrunk"> {
  /** The run that the story is about. */
  readonly run: Run;
  /** The lines that head the diagram of a shrunk run. */
  readonly caption: readonly string[];
}

export function renderScreen(judged: Judged, screen: Screen, style: Style): string {
  const { shrunk, reservedRows } = screen;
  const shrunkFinding = shrunk?.judged.findings[0];
  const opening = [screen.lead, ...renderOtherSilentNodes(screen.finding, style)];
  for (const { sentence, isEcho } of describeLoggedErrors(judged.run, screen.finding)) {
    // Correct nodes log refusals and missing keys too, and the line does not say which call it is about.
    if (!isEcho) opening.push(renderBeneathLead(sentence, style));
  }
  for (const error of listIndependentErrors(screen.finding, judged.findings)) {
    // The lead has a race already, with its lines.
    if (error.kind !== "data-race") opening.push(renderAlsoFound(error, style));
  }
  const lead = opening.join("\n");
  const codeRows = (shrunk ?? screen).code === null ? 0 : LISTING_ROWS.preferred + 1;
  const freeSteps = SCREEN_ROWS - reservedRows - countRows(lead) - DIAGRAM_FRAME_ROWS - codeRows;

  if (!shrunk || shrunkFinding === undefined) {
    const { run } = judged;
    const [finding = screen.finding] = preferWholeRun(run, [screen.finding], "screen", freeSteps);
    return renderContent(judged, { ...screen, run, lead, caption: [], finding }, style);
  }
  const { headline, because } = abridgeStory(shrunkFinding);
  const original = abridgeStory(screen.finding);
  const news = [headline, because].filter(
    (text) => !["", original.headline, original.because].includes(text),
  );
  const title = [`${describeShrunkRun(shrunk.judged)}:`, ...news].join(" ");
  const caption = wrapText(quoteSentence(title), style.columns);
  const { run } = shrunk.judged;
  // In a small run, a cause may fit by coincidence, so the run is shown in full even if it has one.
  const finding = expandToWholeRun(run, shrunkFinding, "screen", freeSteps - caption.length) ?? shrunkFinding;
  return renderContent(judged, { run, lead, caption, finding, code: shrunk.code, reservedRows }, style);
}

function abridgeStory(finding: Finding): Story {
  const [abridged = finding] = abridgeFindings([finding]);
  return abridged.story;
}

function renderContent(judged: Judged, content: Content, style: Style): string {
  const { run, lead, caption, code, reservedRows } = content;
  const { story } = content.finding;
  // The blank line before the next paragraph counts, too.
  const countFreeRows = (...paragraphs: readonly (readonly string[])[]): number =>
    SCREEN_ROWS - reservedRows - countRows(joinParagraphs([[lead], ...paragraphs])) - 1;
  const renderTraffic = (maxRows: number) => renderConversation(judged, style, maxRows, run !== judged.run);
  const renderDiagram = (rows: number) => [
    ...caption,
    ...renderCompactDiagram(citeExecutedLines(story.steps, code), style, rows - caption.length),
  ];
  const notes = renderTraffic(0);

  if (code !== null) {
    const quotes = renderQuotes(listQuotes(story, "code", "log"));
    const diagram = renderDiagram(countFreeRows(quotes, notes) - LISTING_ROWS.preferred - 1);
    const failure = toFailure(story, run);
    const renderListing = (rows: number) => renderExecutedLines(failure, code, run, style, rows);
    const traffic = renderTraffic(countFreeRows(diagram, quotes, renderListing(LISTING_ROWS.preferred)));
    const listing = renderListing(countListingRows(countFreeRows(diagram, quotes, traffic)));
    if (listing.length > 0) return joinParagraphs([[lead], diagram, quotes, listing, traffic]);
  }
  const quotes = renderQuotes(listQuotes(story, "log"));
  const allSendingLines = code === null ? [] : renderSendingLines(story, code, style);
  const diagram = renderDiagram(countFreeRows(quotes, allSendingLines, notes));
  const sendingLines =
    code === null ? [] : renderSendingLines(story, code, style, countFreeRows(diagram, quotes, notes));
  const traffic = renderTraffic(countFreeRows(diagram, quotes, sendingLines));
  return joinParagraphs([[lead], diagram, quotes, sendingLines, traffic]);
}

function countListingRows(freeRows: number): number {
  const withSpareRows = Math.min(freeRows + SPARE_ROWS, LISTING_ROWS.adequate);
  return Math.max(freeRows, withSpareRows, LISTING_ROWS.min);
}

/** Omits what another part of the screen has: the listing the lines of code, and the lead the logged errors. */
function listQuotes(
  { quotes = [], phrases }: Story,
  ...shown: readonly ("code" | "log")[]
): readonly string[] {
  return quotes.filter((_, index) => !shown.some((view) => view === phrases.quotes[index]?.repeats));
}
