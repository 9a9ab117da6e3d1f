/**
 * Lays out the sequence diagram of a case. All lengths are in CSS pixels.
 *
 * Nodes are columns, time runs down, and each step has its own row with its sentence. So the diagram is not
 * to scale: a long pause between two steps breaks the lifelines, and is labelled with its duration.
 */
import { formatDuration, formatTime, type StoryStep } from "@gossip-glomers/diagnostics";
import { type Nanoseconds, NS_PER_MS } from "@gossip-glomers/trace";
import { formatSource } from "../../format.ts";
import type { Kill, PageData, Partition } from "../../page-data.ts";
import { type Columns, findRelevantPartition, groupBySide, layOutColumns } from "./columns.ts";

export interface Row {
  readonly step: StoryStep;
  readonly sentence: string;
  readonly top: number;
  readonly bottom: number;
  /** The vertical centre of the step's mark. */
  readonly y: number;
  /** The step's time. Empty if it equals that of the previous row. */
  readonly timeLabel: string;
}

export interface Pause {
  readonly y: number;
  readonly label: string;
}

export interface VerticalRange {
  readonly top: number;
  readonly bottom: number;
}

export interface DiagramLayout extends Columns {
  readonly rows: readonly Row[];
  readonly pauses: readonly Pause[];
  /** The rows during which the partition lasted. */
  readonly wallRange: VerticalRange;
  readonly text: { readonly x: number; readonly width: number };
  readonly width: number;
  readonly height: number;
  /** On a narrow screen, each sentence is above its mark instead of beside the lifelines. */
  readonly isNarrow: boolean;
}

/** Returns the width of a text in the font of a step's sentence. */
export type MeasureText = (text: string, step: StoryStep) => number;

export const LIFELINE_TOP = 32;
const FIRST_ROW_TOP = 44;
const ROW_HEIGHT = { compact: 26, tall: 31 };
const MAX_TALL_ROWS = 13;
/** Equals the line height of `.story li span` in the style sheet. */
const LINE_HEIGHT = 19;
const PAUSE_HEIGHT = 20;
/** A delayed arrow ends this far above the bottom of the last row that precedes its arrival. */
const DELAYED_ARRIVAL_OFFSET = 3;

/** A gap between steps counts as a pause if it exceeds both this fraction of the case and this duration. */
const MIN_PAUSE_FRACTION = 0.12;
const MIN_PAUSE_NS = 10 * NS_PER_MS;

const NARROW_BELOW = 620;
const NARROW_SIDE_MARGIN = 24;
/** On a narrow screen, the time is to the right of the sentence. */
const NARROW_TIME_WIDTH = 66;

/** Leaves room for the times to the left of the first lifeline. */
const LEFT_MARGIN = 84;
const TEXT_GAP = 32;
const TEXT_X_WITHOUT_LIFELINES = 88;
/**
 * When space is tight, sentences wrap down to this width first. Only then do the lifelines move closer
 * together.
 */
const MIN_TEXT_WIDTH = 240;
/** Side panel widths, in order of preference. If none fits beside the diagram, the panel goes below it. */
const PANEL_WIDTHS = { plain: [234], withCode: [590, 400] };

export function layOutDiagram(
  steps: readonly StoryStep[],
  { nodes, partitions, code }: Pick<PageData, "nodes" | "partitions" | "code">,
  availableWidth: number,
  measureText: MeasureText,
): DiagramLayout {
  const isNarrow = availableWidth < NARROW_BELOW;
  const partition = findRelevantPartition(steps, partitions);
  const groups = groupBySide(steps, nodes, partition);
  const longestSentence = Math.max(...steps.map((step) => measureText(labelStep(step), step)));
  const panelWidths = code === undefined ? PANEL_WIDTHS.plain : PANEL_WIDTHS.withCode;
  const horizontal = isNarrow
    ? layOutNarrow(groups, availableWidth)
    : layOutWide(groups, availableWidth, longestSentence, panelWidths);
  const { rows, pauses, height } = layOutRows(steps, horizontal.text.width, isNarrow, measureText);
  const wallRange = findWallRange(rows, partition, height);
  return { ...horizontal, rows, pauses, wallRange, height, isNarrow };
}

type Groups = readonly (readonly string[])[];
type HorizontalLayout = Columns & Pick<DiagramLayout, "text" | "width">;

function layOutNarrow(groups: Groups, width: number): HorizontalLayout {
  const columns = layOutColumns(groups, NARROW_SIDE_MARGIN, [width - 2 * NARROW_SIDE_MARGIN]);
  return { ...columns, text: { x: 0, width: width - NARROW_TIME_WIDTH }, width };
}

function layOutWide(
  groups: Groups,
  availableWidth: number,
  longestSentence: number,
  panelWidths: readonly number[],
): HorizontalLayout {
  const minTextWidth = Math.min(longestSentence, MIN_TEXT_WIDTH);
  const widthForLifelines = availableWidth - LEFT_MARGIN - TEXT_GAP - minTextWidth;
  // In order of preference: leave room for the side panel, fill the width, overflow.
  const columns = layOutColumns(groups, LEFT_MARGIN, [
    ...panelWidths.map((panelWidth) => widthForLifelines - panelWidth),
    widthForLifelines,
    Number.POSITIVE_INFINITY,
  ]);

  // A bare history names no nodes, so its diagram has only sentences.
  const lastColumn = columns.columns.at(-1);
  const textX = lastColumn === undefined ? TEXT_X_WITHOUT_LIFELINES : lastColumn.x + TEXT_GAP;
  const widthsBesidePanel = panelWidths.map((panelWidth) => availableWidth - panelWidth - textX);
  const maxTextWidth =
    widthsBesidePanel.find((width) => Math.ceil(width) >= minTextWidth) ?? availableWidth - textX;
  const textWidth = Math.min(longestSentence, maxTextWidth);
  return { ...columns, text: { x: textX, width: textWidth }, width: textX + textWidth };
}

/** Appends the step's file name and line to its sentence. The details panel shows the full path. */
function labelStep({ sentence, source }: StoryStep): string {
  if (source === undefined) return sentence;
  const file = source.file.slice(source.file.lastIndexOf("/") + 1);
  return `${sentence} (${formatSource({ ...source, file })})`;
}

function layOutRows(
  steps: readonly StoryStep[],
  textWidth: number,
  isNarrow: boolean,
  measureText: MeasureText,
): Pick<DiagramLayout, "rows" | "pauses" | "height"> {
  const duration = (steps.at(-1)?.at ?? 0) - (steps[0]?.at ?? 0);
  const minPause = Math.max(duration * MIN_PAUSE_FRACTION, MIN_PAUSE_NS);
  const rowHeight = steps.length > MAX_TALL_ROWS ? ROW_HEIGHT.compact : ROW_HEIGHT.tall;
  const rows: Row[] = [];
  const pauses: Pause[] = [];
  let top = FIRST_ROW_TOP;
  for (const step of steps) {
    const previous = rows.at(-1)?.step;
    const gap = previous === undefined ? 0 : step.at - previous.at;
    if (gap > minPause) {
      pauses.push({ y: top + PAUSE_HEIGHT / 2, label: `+${formatDuration(gap)}` });
      top += PAUSE_HEIGHT;
    }
    const sentence = bindUnitsToNumbers(labelStep(step));
    const lineCount = countLines(sentence, textWidth, (text) => measureText(text, step));
    // On a wide screen, the first line of text is beside the mark, so it adds no height.
    const bottom = top + rowHeight + (isNarrow ? lineCount : lineCount - 1) * LINE_HEIGHT;
    const y = isNarrow ? bottom - rowHeight / 2 : top + rowHeight / 2;
    const repeatsTime = previous !== undefined && formatTime(previous.at) === formatTime(step.at);
    rows.push({ step, sentence, top, bottom, y, timeLabel: repeatsTime ? "" : formatTime(step.at) });
    top = bottom;
  }
  return { rows, pauses, height: top };
}

/** Prevents a line break inside a duration such as "20 ms". */
function bindUnitsToNumbers(sentence: string): string {
  return sentence.replaceAll(/(?<=\d) (?=[mµ]?s\b)/g, "\u00a0");
}

/** Predicts the browser's word wrap. A word that is wider than a line takes several. */
function countLines(sentence: string, lineWidth: number, measure: (text: string) => number): number {
  const lines: string[] = [];
  for (const word of sentence.split(" ")) {
    const extended = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && measure(extended) <= lineWidth) lines[lines.length - 1] = extended;
    else lines.push(word);
  }
  return lines.reduce((count, line) => count + Math.ceil(measure(line) / lineWidth), 0);
}

function findWallRange(rows: readonly Row[], partition: Partition | null, height: number): VerticalRange {
  const from = partition?.from ?? 0;
  const to = partition?.to ?? Number.POSITIVE_INFINITY;
  const started = rows.find(({ step }) => step.role === "cut" && step.at >= from);
  const healed = rows.find(({ step }) => step.role === "healed" && step.at >= from);
  const firstAfter = rows.find(({ step }) => step.at > to);
  return { top: started?.y ?? LIFELINE_TOP, bottom: healed?.y ?? firstAfter?.top ?? height };
}

/** Returns where a dropped message ends: in the first wall on its way, or halfway to the next lifeline. */
export function findDropX({ columns, wallXs }: Columns, fromX: number, toX: number): number {
  const direction = Math.sign(toX - fromX);
  const findNearest = (xs: readonly number[]): number | undefined =>
    xs
      .filter((x) => (x - fromX) * direction > 0 && (toX - x) * direction > 0)
      .sort((a, b) => (a - b) * direction)[0];
  const nextLifelineX = findNearest(columns.map(({ x }) => x)) ?? toX;
  return findNearest(wallXs) ?? (fromX + nextLifelineX) / 2;
}

/**
 * Returns the y at which a message's arrow ends. Prefers the row that describes the arrival. Otherwise, if
 * the receiver took part in steps while the message was in flight, the arrow ends just below the last such
 * step. Otherwise, the arrow is horizontal.
 */
export function findArrivalY(rows: readonly Row[], sendRow: Row): number {
  const { message, to, arrives } = sendRow.step;
  const laterRows = rows.slice(rows.indexOf(sendRow) + 1);
  const arrivalRow =
    message === undefined ? undefined : laterRows.find(({ step }) => step.message === message);
  if (arrivalRow !== undefined) return arrivalRow.y;
  if (arrives === undefined) return sendRow.y;
  const overtaking = laterRows.findLast(
    ({ step }) => step.at < arrives && (step.node === to || step.to === to),
  );
  return overtaking === undefined ? sendRow.y : overtaking.bottom - DELAYED_ARRIVAL_OFFSET;
}

/**
 * Returns the ranges of a node's lifeline to highlight. A range starts when the node receives the value. It
 * ends when a read shows that the value is missing, or the node is killed. `kills` is passed separately,
 * because not every kill has a step.
 */
export function findHoldingRanges(
  node: string,
  { rows, height }: DiagramLayout,
  kills: readonly Kill[],
): readonly VerticalRange[] {
  const ranges: VerticalRange[] = [];
  let top: number | null = null;
  let previousAt: Nanoseconds = 0;
  const closeRange = (bottom: number): void => {
    if (top !== null) ranges.push({ top, bottom });
    top = null;
  };
  for (const row of rows) {
    const { role, gives = [], takes = [], at, to } = row.step;
    const wasKilled = kills.some((kill) => kill.node === node && kill.at > previousAt && kill.at <= at);
    if (wasKilled) closeRange(role === "killed" ? row.y : row.top);
    if (takes.includes(node)) closeRange(row.y);
    if (gives.includes(node)) top ??= role === "told" && to === node ? findArrivalY(rows, row) : row.y;
    previousAt = at;
  }
  closeRange(height);
  return ranges;
}
