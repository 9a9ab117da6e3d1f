/**
 * Repeats the key lines of a listing at the end of a long report, after the listing has scrolled off screen.
 */

import type { Run, RunCode } from "@gossip-glomers/trace";
import { abridgeLine } from "../code/boilerplate.ts";
import { describeFact, formatPlace, listValueNotes, quoteSource } from "../code/describe-code.ts";
import type { Failure } from "../code/failure.ts";
import { describeMisuseAsCause, findMisuse, type Misuse } from "../code/interference.ts";
import { hasFact } from "../code/lines.ts";
import { selectListing } from "../code/select-lines.ts";
import { shortenPath } from "../code/short-names.ts";
import { truncate } from "../format.ts";
import { toSafeLine } from "./escape.ts";
import { renderTextBeneathLead } from "./findings.ts";
import { nameFiles, namePlace } from "./listing.ts";
import {
  GAP,
  getNotePrefix,
  INDENT,
  MISSING_SOURCE,
  measureCodeWidth,
  paintGutter,
  renderLine,
} from "./listing-row.ts";
import { ROOT_CAUSE_MARKER } from "./sequence-diagram.ts";
import type { Style } from "./style.ts";

/**
 * Renders a marked line whose note says what went wrong. Without such a line, tells the user to scroll up,
 * because a mark without a note is often on correct code, such as a lost send.
 */
export function renderListingReminder(failure: Failure, code: RunCode, run: Run, style: Style): string[] {
  const { excerpts, marked } = selectListing(failure, code, run, "screen");
  if (excerpts.length === 0) return [];
  const misuse = findMisuse(code.executions, marked);
  if (misuse !== undefined)
    return [
      renderTextBeneathLead(describeMisuseAsCause(misuse), style),
      ...renderMisuse(misuse, code, style),
    ];
  const line = [...marked].find((each) => hasFact(each) || each.escapesCatch === true);
  if (line === undefined) return [renderTextBeneathLead("Scroll up for the diagram and the code.", style)];
  const gutter = ROOT_CAUSE_MARKER + INDENT + namePlace(line, { names: nameFiles(excerpts, code) }) + GAP;
  const values = listValueNotes(abridgeLine(line), code).map(toSafeLine);
  return renderLine(line, gutter, { messages: [], values, facts: line.facts.map(describeFact) }, code, style);
}

/** Renders the three lines of a race between handlers. Each gets one row, so that they fit on the screen. */
function renderMisuse({ wait, otherWrite, culprit }: Misuse, code: RunCode, style: Style): string[] {
  const { columns, palette } = style;
  const files = code.sources.map(({ file }) => file);
  const entries = [
    { marker: INDENT, line: wait, note: wait.isPreempted ? "preempted here" : "waited" },
    { marker: INDENT, line: otherWrite, note: "ran meanwhile" },
    { marker: ROOT_CAUSE_MARKER, line: culprit, note: "ran afterwards" },
  ];
  const places = entries.map(({ line }) =>
    toSafeLine(formatPlace({ ...line, file: shortenPath(line.file, files) })),
  );
  const placeWidth = Math.max(...places.map(({ length }) => length));
  return entries.map(({ marker, line, note }, index) => {
    const gutter = marker + INDENT + (places[index] ?? "").padEnd(placeWidth) + GAP;
    const comment = getNotePrefix(line) + note;
    const width = measureCodeWidth(gutter, columns) - GAP.length - comment.length;
    const source = truncate(toSafeLine(quoteSource(code, line) || MISSING_SOURCE), width);
    return paintGutter(gutter, style) + source + GAP + palette.cyan(comment);
  });
}
