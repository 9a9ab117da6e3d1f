/**
 * Fits a failure on one screen: its headline and cause, logged errors, its story, and then the guilty handler or, if no code was
 * recorded, the rows of the conversation. Those get the rows that the story leaves, but requests that
 * nobody answered always get a line. `glomers check` has the rest.
 */
import { expandToWholeRun, type Finding, preferWholeRun, type Story } from "@gossip-glomers/diagnostics";
import type { JudgedRun } from "@gossip-glomers/engine/data";
import type { Run, RunCode } from "@gossip-glomers/history";
import { describeShrunkRun } from "../summary/run-summary.ts";
import { renderExecutedLines, renderSendingLines } from "./code.ts";
import { renderConversation } from "./conversation.ts";
import { quoteSentence } from "./escape.ts";
import { renderLoggedErrors, renderQuotes } from "./findings.ts";
import { renderCompactDiagram } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";
import { countRows, joinParagraphs, wrapText } from "./text.ts";

const SCREEN_ROWS = 30;

/** A listing with fewer rows would not show a handler, so after a long story the screen grows instead. */
const MIN_LISTING_ROWS = 6;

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

export function renderScreen(judged: Judged, screen: Screen, style: Style): string {
  const { shrunk, reservedRows } = screen;
  const opening = [screen.lead, ...renderLoggedErrors(judged.run, screen.finding, style)].join("\n");
  const finding = shrunk?.judged.findings[0];
  if (!shrunk || finding === undefined) {
    const [preferred = screen.finding] = preferWholeRun(judged.run, [screen.finding], "screen");
    return renderStory(judged, judged.run, { ...screen, lead: opening, finding: preferred }, style);
  }
  const { headline, because } = finding.story;
  const original = screen.finding.story;
  const news = [headline, because].filter(
    (text) => !["", original.headline, original.because].includes(text),
  );
  const caption = quoteSentence([`${describeShrunkRun(shrunk.judged)}:`, ...news].join(" "));
  const lead = joinParagraphs([[opening], wrapText(caption, style.columns)]);
  // In a small run, a cause may fit by coincidence, so the run is shown in full even if it has one.
  const expanded = expandToWholeRun(shrunk.judged.run, finding) ?? finding;
  return renderStory(
    judged,
    shrunk.judged.run,
    { lead, finding: expanded, code: shrunk.code, reservedRows },
    style,
  );
}

/** @param run - the one that the story is about. The conversation is always that of the original. */
function renderStory(
  judged: Judged,
  run: Run,
  { lead, finding, code, reservedRows }: Screen,
  style: Style,
): string {
  const { story } = finding;
  const diagram = renderCompactDiagram(story.steps, style);
  // The blank line before the next paragraph counts, too.
  const countFreeRows = (text: string): number => SCREEN_ROWS - reservedRows - countRows(text) - 1;

  if (code !== null) {
    const upperPart = joinParagraphs([[lead], diagram, renderQuotes(listQuotesBesideCode(story))]);
    const unanswered = renderConversation(judged, style, 0);
    const maxRows = Math.max(countFreeRows(joinParagraphs([[upperPart], unanswered])), MIN_LISTING_ROWS);
    const listing = renderExecutedLines(story.steps, code, run, style, maxRows);
    if (listing.length > 0) return joinParagraphs([[upperPart], listing, unanswered]);
  }
  const sendingLines = code === null ? [] : renderSendingLines(story, code, style);
  const upperPart = joinParagraphs([[lead], diagram, renderQuotes(story.quotes ?? []), sendingLines]);
  return joinParagraphs([[upperPart], renderConversation(judged, style, countFreeRows(upperPart))]);
}

/** The listing has the lines that the story of a race or a deadlock quotes. */
function listQuotesBesideCode({ quotes = [], phrases }: Story): readonly string[] {
  return quotes.filter((_, index) => phrases.quotes[index]?.repeats !== "code");
}
