/**
 * Fits a failure on one screen: its headline and cause, logged errors, its story, and then the guilty handler or, if no
 * code was recorded, the rows of the conversation. Those get the rows that the story leaves, but requests that nobody
 * answered always get a line. `glomers check` has the rest.
 *
 * A long story first loses references, and is folded further. It never loses a step: then the screen grows instead.
 */
import {
  describeLoggedErrors,
  expandToWholeRun,
  type Finding,
  preferWholeRun,
  type Story,
} from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import type { Run, RunCode } from "@gossip-glomers/history";
import { describeShrunkRun } from "../summary/run-summary.ts";
import { renderExecutedLines, renderSendingLines } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { quoteSentence } from "./escape.ts";
import { renderBeneathLead, renderQuotes } from "./findings.ts";
import { renderCompactDiagram } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";
import { countRows, joinParagraphs, wrapText } from "./text.ts";

const SCREEN_ROWS = 30;

/** A listing with fewer rows would not show a handler, so after a long story the screen grows instead. */
const MIN_LISTING_ROWS = 6;

/** Around the steps of a whole run stand two blank lines, the names of the lanes, and the note that it is complete. */
const WHOLE_RUN_FRAME_ROWS = 4;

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
  const opening = [screen.lead];
  for (const { sentence, isEcho } of describeLoggedErrors(judged.run, screen.finding)) {
    // Correct nodes log refusals and missing keys too, and the line does not say which call it is about.
    if (!isEcho) opening.push(renderBeneathLead(sentence, style));
  }
  const lead = opening.join("\n");
  const freeSteps = SCREEN_ROWS - reservedRows - countRows(lead) - WHOLE_RUN_FRAME_ROWS;

  if (!shrunk || shrunkFinding === undefined) {
    const { run } = judged;
    const [finding = screen.finding] = preferWholeRun(run, [screen.finding], "screen", freeSteps);
    return renderContent(judged, { ...screen, run, lead, caption: [], finding }, style);
  }
  const { headline, because } = shrunkFinding.story;
  const original = screen.finding.story;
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

function renderContent(judged: Judged, content: Content, style: Style): string {
  const { run, lead, caption, code, reservedRows } = content;
  const { story } = content.finding;
  // The blank line before the next paragraph counts, too.
  const countFreeRows = (...paragraphs: readonly (readonly string[])[]): number =>
    SCREEN_ROWS - reservedRows - countRows(joinParagraphs([[lead], ...paragraphs])) - 1;
  const renderTraffic = (maxRows: number) => renderConversation(judged, style, maxRows, run !== judged.run);
  const renderDiagram = (rows: number) => [
    ...caption,
    ...renderCompactDiagram(story.steps, style, rows - caption.length),
  ];
  const notes = renderTraffic(0);

  if (code !== null) {
    const quotes = renderQuotes(listQuotesBesideCode(story));
    const diagram = renderDiagram(countFreeRows(quotes, notes) - MIN_LISTING_ROWS - 1);
    const maxRows = Math.max(countFreeRows(diagram, quotes, notes), MIN_LISTING_ROWS);
    const listing = renderExecutedLines(story.steps, code, run, style, maxRows);
    if (listing.length > 0) return joinParagraphs([[lead], diagram, quotes, listing, notes]);
  }
  const quotes = renderQuotes(story.quotes ?? []);
  const allSendingLines = code === null ? [] : renderSendingLines(story, code, style);
  const diagram = renderDiagram(countFreeRows(quotes, allSendingLines, notes));
  const sendingLines =
    code === null ? [] : renderSendingLines(story, code, style, countFreeRows(diagram, quotes, notes));
  const traffic = renderTraffic(countFreeRows(diagram, quotes, sendingLines));
  return joinParagraphs([[lead], diagram, quotes, sendingLines, traffic]);
}

/** The listing has the lines that the story of a race or a deadlock quotes. */
function listQuotesBesideCode({ quotes = [], phrases }: Story): readonly string[] {
  return quotes.filter((_, index) => phrases.quotes[index]?.repeats !== "code");
}
