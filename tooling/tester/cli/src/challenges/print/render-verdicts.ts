/** Summarises the verdicts for all parts in a repository. */

import type { NoChoice } from "@gossip-glomers/programs/find/choose-program";
import {
  createStyle,
  escapeControls,
  type PartSummary,
  renderCommand,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { getCommandColumns } from "../../terminal/command-layout.ts";
import type { Output } from "../../terminal/context.ts";
import { listUnassigned, type ProgramTable } from "../assign/assign-programs.ts";

export const VERDICT_LABELS = {
  passed: "Passed",
  failed: "Failed",
  unjudged: "Not judged",
  interrupted: "Not run",
  unstarted: "Not started",
  unclear: "Not chosen",
  unattempted: "Not attempted",
  missing: "No program",
} as const;

const LABEL_WIDTH = 15;

/**
 * @param unstartedIds - the parts whose program did not start as a node
 * @param hasNotes - whether there is room to print warnings and "not tested" notes
 */
export function renderVerdicts(
  table: ProgramTable,
  results: readonly PartSummary[],
  unstartedIds: readonly string[],
  { hasNotes }: { readonly hasNotes: boolean },
  { colours, columns }: Pick<Output, "colours" | "columns">,
): string {
  const { green, red, yellow, dim } = createStyle(colours).palette;
  const listIds = (outcome: PartSummary["outcome"]): readonly string[] =>
    results.filter((result) => result.outcome === outcome).map(({ part }) => part.id);
  const listUnassignedIds = (gap: Gap): readonly string[] =>
    listUnassigned(table)
      .filter(([, choice]) => classifyGap(choice) === gap)
      .map(([part]) => part.id);
  // After an interruption, the later programs have no results at all.
  const endedIds = [...unstartedIds, ...listIds("passed"), ...listIds("failed"), ...listIds("not judged")];
  const assignedIds = [...table].filter(([, choice]) => "subject" in choice).map(([part]) => part.id);
  const verdicts = [
    { label: VERDICT_LABELS.passed, paint: green, ids: listIds("passed") },
    { label: VERDICT_LABELS.failed, paint: red, ids: listIds("failed") },
    { label: VERDICT_LABELS.unjudged, paint: yellow, ids: listIds("not judged") },
    {
      label: VERDICT_LABELS.interrupted,
      paint: yellow,
      ids: assignedIds.filter((id) => !endedIds.includes(id)),
    },
    { label: VERDICT_LABELS.unstarted, paint: yellow, ids: unstartedIds },
    { label: VERDICT_LABELS.unclear, paint: yellow, ids: listUnassignedIds("unclear") },
    { label: VERDICT_LABELS.unattempted, paint: dim, ids: listUnassignedIds("unattempted") },
    { label: VERDICT_LABELS.missing, paint: dim, ids: listUnassignedIds("not found") },
  ];
  const lines = verdicts
    .filter(({ ids }) => ids.length > 0)
    .map(({ label, paint, ids }) => paint(label.padEnd(LABEL_WIDTH)) + ids.join(" "));
  const notes = hasNotes ? listNotes(results).flatMap((note) => wrapText(note, columns)) : [];
  return [...notes, ...lines].join("\n");
}

/** Why a part has no program. */
type Gap = "unclear" | "unattempted" | "not found";

function classifyGap({ contenders, isUnattempted }: NoChoice): Gap {
  if (isUnattempted) return "unattempted";
  return contenders.length > 0 ? "unclear" : "not found";
}

/**
 * Lists the notes of the passing parts, without duplicates. Each line includes "passed", so that a "not
 * tested" note is not mistaken for the verdict.
 */
export function listNotes(results: readonly PartSummary[]): readonly string[] {
  const idsByNote = new Map<string, string[]>();
  for (const result of results) {
    if (!("notes" in result)) continue;
    const unjudged = result.judgement.unjudged.map((reason) => `not judged: ${reason}`);
    for (const note of [...unjudged, ...result.screen.notes])
      idsByNote.getOrInsertComputed(note, () => []).push(result.part.id);
  }
  return [...idsByNote].map(([note, ids]) => `${ids.join(" ")} passed; ${note}`);
}

export interface Headline {
  readonly id: string;
  readonly text: string;
  /** The command that prints the whole report. */
  readonly command: string;
}

/** Matches the indentation of the report above the headlines. */
const ID_WIDTH = 9;

/** Renders short summaries for the failures that get no full report. */
export function renderHeadlines(headlines: readonly Headline[], output: Output): string {
  const { red } = createStyle(output.colours, output.columns).palette;
  const lines: string[] = [];
  for (const { id, text, command } of headlines) {
    const [firstLine = ""] = escapeControls(text).split("\n");
    const wrapped = wrapText(firstLine, output.columns - ID_WIDTH);
    lines.push(red(`✗ ${id}`.padEnd(ID_WIDTH)) + wrapped.join(`\n${" ".repeat(ID_WIDTH)}`));
    lines.push(renderCommand("  More", command, getCommandColumns(output), ID_WIDTH));
  }
  return lines.join("\n");
}
