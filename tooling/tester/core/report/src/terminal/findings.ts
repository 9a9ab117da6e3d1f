/**
 * Renders a verdict and its findings.
 *
 * The *lead* is the start of a report: a status word such as INVALID, beside the first finding's headline and
 * cause. The steps that prove that finding follow. The other findings get no steps, because fixing the first
 * often fixes them too.
 */

import { type Finding, isAdvice, type Phrase, render, type Story } from "@gossip-glomers/diagnostics";
import { joinWithAnd } from "../format.ts";
import type { Headline, RunSummary } from "../summary/run-summary.ts";
import { escapeControls, quoteLine, quoteSentence } from "./escape.ts";
import { renderSequenceDiagram } from "./sequence-diagram.ts";
import { DEFAULT_COLUMNS, type Palette, type Style } from "./style.ts";
import { hangLines, wrapText } from "./text.ts";

/** The width of the column that holds INVALID, WARNING and the like. */
const STATUS_WIDTH = 9;
const INDENT = "  ";
const MAX_QUOTES = 8;

/** Further cases of a finding are listed only if their labels are about as short as a value. */
const MAX_CASE_LABEL_LENGTH = 20;
const MAX_CASE_LABELS = 6;

/**
 * Renders the first lines of a report: the outcome and its reason.
 *
 * @param description - describes the whole run, without a full stop. The reason replaces it.
 * @param findings - in the order of `listFindings`
 */
export function renderVerdict(
  summary: RunSummary,
  description: string,
  findings: readonly Finding[],
  style: Style,
): string {
  const status = formatOutcome(summary.outcome, style.palette);
  if (summary.leadsWithFinding) return renderLead(status, summary, findings, style);
  const [first] = findings;
  if (first === undefined) return renderStatusLine(status, `${escapeControls(description)}.`, style);
  const warnings = findings.length === 1 ? "a warning" : `${findings.length} warnings`;
  return [
    renderStatusLine(status, `${escapeControls(description)}, with ${warnings}.`, style),
    renderWarning(first, style),
  ].join("\n");
}

/**
 * Renders a status word beside a failure's headline and cause, followed by any data race.
 *
 * @param earlierRace - a race found in another run of the same program
 */
export function renderLead(
  status: string,
  story: Headline,
  findings: readonly Finding[],
  style: Style,
  earlierRace: Finding | null = null,
): string {
  const qualifications = listQualifications(findings).map(({ summary }) => quoteSentence(summary));
  const lead = renderStatusLine(
    status,
    [renderHeadline(story, style.palette), ...qualifications].join("\n"),
    style,
  );
  const race = findings.find(({ kind }) => kind === "data-race") ?? earlierRace;
  if (race === null || race.story.headline === story.headline) return lead;
  const label = race === earlierRace ? "Also found, in an earlier run" : "Also found";
  const remedy = render(race.story.phrases.because.filter(isAdvice));
  const note = renderStatusLine(
    "",
    quoteSentence(`${label}: ${race.story.headline} ${remedy}`.trim()),
    style,
  );
  const racingLines = race.story.phrases.quotes.filter(({ repeats }) => repeats === "code");
  const code = renderQuotes(
    racingLines.map((line) => render(line)),
    style,
    STATUS_WIDTH,
  );
  return [lead, note, ...code.map((line) => hangLines("", STATUS_WIDTH, line.split("\n")))].join("\n");
}

/**
 * Lists the caveats to show with an error. A caveat says either that Maelstrom would accept the run, or that
 * the node's supported operations are correct.
 */
function listQualifications(findings: readonly Finding[]): readonly Finding[] {
  if (findings[0]?.severity !== "error") return [];
  return findings.filter(({ kind }) => kind === "verdicts-differ" || kind === "linearizable-without-cas");
}

/** Renders a sentence aligned under the headline and cause. */
export function renderBeneathLead(sentence: Phrase, style: Style): string {
  return renderTextBeneathLead(render(sentence), style);
}

export function renderTextBeneathLead(text: string, style: Style): string {
  return renderStatusLine("", quoteSentence(text), style);
}

/** Renders an additional error aligned under the headline and cause. */
export function renderAlsoFound({ story }: Finding, style: Style): string {
  return renderStatusLine("", quoteSentence(`Also found: ${story.headline}`), style);
}

/**
 * Lists the other unresponsive nodes, so that the user does not assume that the one in the headline is
 * special.
 */
export function renderOtherSilentNodes(
  { kind, story: { alsoAt = [] } }: Finding,
  style: Style,
): readonly string[] {
  if (kind !== "unresponsive" || alsoAt.length === 0) return [];
  const nodes = alsoAt.length > MAX_CASE_LABELS ? `${alsoAt.length} other nodes` : joinWithAnd(alsoAt);
  return [renderStatusLine("", quoteSentence(`The same happened at ${nodes}.`), style)];
}

function renderWarning({ story }: Finding, style: Style): string {
  return renderStatusLine(style.palette.yellow("WARNING"), renderHeadline(story, style.palette), style);
}

/** Renders a warning beneath a failure, where there is room only for its headline. */
export function renderWarningLine({ story }: Finding, style: Style): string {
  return renderStatusLine(style.palette.yellow("WARNING"), quoteSentence(story.headline), style);
}

const OUTCOME_COLOURS = {
  valid: "green",
  invalid: "red",
  unknown: "yellow",
  failed: "red",
  running: "yellow",
} as const;

export function formatOutcome(outcome: RunSummary["outcome"], palette: Palette): string {
  return palette[OUTCOME_COLOURS[outcome]](outcome.toUpperCase());
}

/** Renders the BUSY line that precedes the verdict, or no line if there was no overload. */
export function renderBusyNote(note: string | undefined, style: Style): readonly string[] {
  return note ? [renderStatusLine(style.palette.yellow("BUSY"), note, style)] : [];
}

/** Renders a status word such as INVALID, with a text wrapped beside it. */
function renderStatusLine(status: string, text: string, { columns }: Style): string {
  const lines = text.split("\n").flatMap((line) => wrapText(line, columns - STATUS_WIDTH));
  return hangLines(status, STATUS_WIDTH, lines);
}

function renderHeadline({ headline, because }: Headline, palette: Palette): string {
  const lines = [palette.bold(quoteSentence(headline)), quoteSentence(because)];
  return lines.filter((line) => line !== "").join("\n");
}

/**
 * Renders the evidence for the first finding, and a list of the others. Returns paragraphs.
 *
 * @param isTimed - false for a history that has an order of operations but no timestamps
 * @param code - the paragraphs of `renderCode`
 */
export function renderEvidence(
  findings: readonly Finding[],
  style: Style,
  isTimed = true,
  code: readonly string[] = [],
): readonly string[] {
  const qualifications = listQualifications(findings);
  const [first, ...others] = findings.filter((finding) => !qualifications.includes(finding));
  if (first === undefined) return [];
  const { steps, quotes = [], count } = first.story;
  const paragraphs = [renderSequenceDiagram(steps, style, isTimed), renderQuotes(quotes, style), code];
  if (count !== 1) {
    const text = `${listFurtherCases(first.story)} ${offerFurtherCases(first.story)}`.trimEnd();
    paragraphs.push(wrapText(quoteSentence(text), style.columns));
  }
  if (others.length > 0) {
    paragraphs.push(["Also found:", ...others.map((finding) => renderBriefly(finding, style))]);
  }
  return paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.join("\n"));
}

/**
 * Indents every quoted line, so that node output cannot be mistaken for the report. Quotes wrap only in a
 * narrow terminal. Elsewhere, such as in a CI log, they stay whole and searchable.
 *
 * @param margin - the columns by which the caller indents the quotes further
 */
export function renderQuotes(quotes: readonly string[], { columns }: Style, margin = 0): readonly string[] {
  const width = columns < DEFAULT_COLUMNS ? columns - margin : Number.POSITIVE_INFINITY;
  return quotes.slice(0, MAX_QUOTES).map((quote) => {
    const indented = INDENT + quoteLine(quote).replace(/\n(?=.)/g, `\n${INDENT}`);
    return indented
      .split("\n")
      .map((line) => wrapIndented(line, width))
      .join("\n");
  });
}

/** Wraps a line with a hanging indent. */
function wrapIndented(line: string, columns: number): string {
  if (line.length <= columns) return line;
  const text = line.trimStart();
  const indent = line.slice(0, line.length - text.length);
  const hangingIndent = indent + INDENT;
  return indent + wrapText(text, columns - hangingIndent.length).join(`\n${hangingIndent}`);
}

/** `30 more findings: 4, 7, 9 and 27 more.` */
function listFurtherCases(story: Story): string {
  const total = countFurtherCases(story);
  // Cases are explained lazily, so touch only those that are shown.
  const labels = [...new Set(story.others.slice(0, MAX_CASE_LABELS).map(({ label }) => label))];
  if (labels.length === 0 || labels.some(({ length }) => length > MAX_CASE_LABEL_LENGTH)) return `${total}.`;
  const unlisted = story.count - 1 - labels.length;
  return `${total}: ${labels.join(", ")}${unlisted > 0 ? ` and ${unlisted} more` : ""}.`;
}

/** Points to the HTML report, which is the only place that explains the remaining cases. */
function offerFurtherCases({ others, count }: Story): string {
  if (others.length === 0) return "";
  const shown = others.length < count - 1 ? `the next ${others.length}` : "each case";
  return `The HTML report shows ${shown}.`;
}

/** `2 more findings, also at n1 and n2` */
export function countFurtherCases({ count, alsoAt = [] }: Story): string {
  const nodes = alsoAt.length === 0 ? "" : `, also at ${joinWithAnd(alsoAt)}`;
  return `${count - 1} more finding${count === 2 ? "" : "s"}${nodes}`;
}

function renderBriefly({ severity, story }: Finding, { palette, columns }: Style): string {
  const label = severity === "error" ? palette.red("error") : palette.yellow("warning");
  const labelWidth = INDENT.length + STATUS_WIDTH;
  const sentences = [story.headline, story.because].filter((sentence) => sentence !== "");
  if (story.count !== 1) sentences.push(`(${countFurtherCases(story)})`);
  const lines = wrapText(quoteSentence(sentences.join(" ")), columns - labelWidth);
  return hangLines(INDENT + label, labelWidth, lines);
}
