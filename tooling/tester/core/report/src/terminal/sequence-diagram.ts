/**
 * Draws the steps of a finding as a sequence diagram: one lifeline per node, with time running down.
 *
 *     0.402  ●     │     c2 asks n0 to broadcast 7  (operation 4, message 12)
 *   ▶ 0.403  ├───✕ │     n0 sends the value to n1, but the message is lost  (message 13)
 *     9.120  │     ✗     c4 reads from n1: value 7 is missing  (operation 91, message 320)
 */

import { compareNodeNames, type StepRole, type StoryStep } from "@gossip-glomers/diagnostics";
import { isService, NS_PER_SECOND } from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { escapeControls, quoteSentence } from "./escape.ts";
import type { Palette, Style } from "./style.ts";
import { wrapText } from "./text.ts";

/** Lifelines are narrowed, or left out, to keep this many columns for the sentences. */
const MIN_SENTENCE_COLUMNS = 36;
const LANE_WIDTH = 6;
const NARROW_LANE_WIDTH = 4;

export const ROOT_CAUSE_MARKER = "▶ ";
const NO_MARKER = "  ";
const NO_BREAK_SPACE = "\u00a0";

const LIFELINE = "│";
/**
 * The lifeline of a node that has received the value. The trace cannot show whether the node kept the value.
 */
const INFORMED_LIFELINE = "┃";
const LEGEND = `(${INFORMED_LIFELINE} once a node has received the value)`;

const MARKS: { readonly [role in StepRole]: string } = {
  request: "●",
  answer: "○",
  told: "●",
  lost: "✕",
  killed: "╳",
  restarted: "↻",
  cut: "┄",
  healed: "│",
  silence: "…",
};

/**
 * Compact diagrams omit operation numbers for faults, because users take "operation" to mean a client
 * request.
 */
const FAULT_ROLES: readonly StepRole[] = ["cut", "healed", "killed", "restarted"];

/**
 * Returns the lines of the diagram. If there are too many nodes to fit, it has only the sentences.
 *
 * @param isTimed - false leaves out the times
 */
export function renderSequenceDiagram(
  steps: readonly StoryStep[],
  style: Style,
  isTimed = true,
): readonly string[] {
  return drawDiagram(steps, style, { isTimed, isNarrow: false, isCompact: false });
}

/**
 * Renders a diagram in fewer rows:
 * - Omits operation numbers from fault and message steps.
 * - Narrows the lanes if that saves rows.
 * - Omits repeated source locations that need an extra row. The root cause and wrong results keep their
 *   locations.
 */
export function renderCompactDiagram(steps: readonly StoryStep[], style: Style): readonly string[] {
  const terse = steps.map((step) => {
    const { operation: _, ...withoutOperation } = step;
    return step.message === undefined && !FAULT_ROLES.includes(step.role) ? step : withoutOperation;
  });
  const wide = drawDiagram(terse, style, { isTimed: true, isNarrow: false, isCompact: true });
  const narrow = drawDiagram(terse, style, { isTimed: true, isNarrow: true, isCompact: true });
  return narrow.length < wide.length ? narrow : wide;
}

interface Layout {
  readonly isTimed: boolean;
  readonly isNarrow: boolean;
  readonly isCompact: boolean;
}

function drawDiagram(
  steps: readonly StoryStep[],
  style: Style,
  { isTimed, isNarrow, isCompact }: Layout,
): readonly string[] {
  const { columns, palette } = style;
  const times = steps.map(({ at }) => (isTimed ? `${(at / NS_PER_SECOND).toFixed(3)}  ` : ""));
  const timeWidth = Math.max(0, ...times.map(({ length }) => length));
  const gutter = " ".repeat(NO_MARKER.length + timeWidth);
  const lanes = fitLanes(orderNodes(steps), columns - gutter.length - MIN_SENTENCE_COLUMNS, isNarrow);
  const sentenceColumns = columns - gutter.length - lanes.width;

  const rows: string[] = [];
  let needsLegend = false;
  for (const [index, step] of steps.entries()) {
    const isRootCause = step.isRootCause === true;
    const time = (isRootCause ? ROOT_CAUSE_MARKER : NO_MARKER) + (times[index] ?? "").padStart(timeWidth);
    const event = lanes.drawStep(step);
    const wrap = isCompact && repeatsSource(step, steps.slice(0, index)) ? wrapWithoutRowOfIds : wrapWithIds;
    const sentence = wrap(step, sentenceColumns, palette);
    for (const [lineIndex, text] of sentence.entries()) {
      const prefix = lineIndex === 0 ? time + event : gutter + lanes.drawIdle();
      needsLegend ||= prefix.includes(INFORMED_LIFELINE);
      const row = prefix + text.replaceAll(NO_BREAK_SPACE, " ");
      rows.push(isRootCause ? palette.bold(row) : row);
    }
  }
  if (lanes.width === 0) return rows;
  const heading = gutter + lanes.drawHeading();
  if (!needsLegend) return [heading.trimEnd(), ...rows];
  if (LEGEND.length <= sentenceColumns) return [heading + palette.dim(LEGEND), ...rows];
  return [gutter + palette.dim(LEGEND), heading.trimEnd(), ...rows];
}

function repeatsSource(
  { source, isRootCause, isWrong }: StoryStep,
  earlierSteps: readonly StoryStep[],
): boolean {
  if (source === undefined || isRootCause === true || isWrong === true) return false;
  return earlierSteps.some((step) => step.source?.file === source.file && step.source.line === source.line);
}

function wrapWithIds(step: StoryStep, columns: number, palette: Palette): readonly string[] {
  return wrapText(escapeControls(step.sentence) + formatIds(step, columns, palette), columns);
}

/** Wraps the sentence, appending ids only if they do not add a row. */
function wrapWithoutRowOfIds(step: StoryStep, columns: number, palette: Palette): readonly string[] {
  const { source: _, ...withoutSource } = step;
  const bare = wrapText(escapeControls(step.sentence), columns);
  const choices = [step, withoutSource].map((choice) => wrapWithIds(choice, columns, palette));
  return choices.find(({ length }) => length === bare.length) ?? bare;
}

/**
 * Formats a suffix such as `(operation 4, message 12, main.go:41)`. Lines never break inside an id, so users
 * can search for "message 12".
 */
function formatIds({ operation, message, source }: StoryStep, columns: number, palette: Palette): string {
  const ids: string[] = [];
  if (operation !== undefined) ids.push(`operation ${operation}`);
  if (message !== undefined) ids.push(`message ${message}`);
  if (source !== undefined) ids.push(escapeControls(formatSource(source)));
  if (ids.length === 0) return "";
  const text = `(${ids.map((id) => id.replaceAll(" ", NO_BREAK_SPACE)).join(", ")})`;
  return `  ${palette.dim(text.length > columns ? text : text.replaceAll(" ", NO_BREAK_SPACE))}`;
}

/** Orders nodes by their side of the partition, if there is one, and then by name. Services come last. */
function orderNodes(steps: readonly StoryStep[]): readonly string[] {
  const names = new Set(steps.flatMap(({ node, to }) => [node, to]).filter((name) => name !== undefined));
  const sides = steps.find(({ role }) => role === "cut")?.sides ?? [];
  const rank = (name: string): number => {
    if (isService(name)) return sides.length + 1;
    const side = sides.findIndex((members) => members.includes(name));
    return side < 0 ? sides.length : side;
  };
  return [...names].sort((a, b) => rank(a) - rank(b) || compareNodeNames(a, b));
}

/**
 * Picks the widest lanes that fit, starting with room for the longest service name. Returns no lanes if
 * nothing fits.
 */
function fitLanes(nodes: readonly string[], availableColumns: number, isNarrow: boolean): Lanes {
  const longestName = Math.max(0, ...nodes.map(({ length }) => length));
  const candidates = [
    Math.max(longestName + 1, isNarrow ? NARROW_LANE_WIDTH : LANE_WIDTH),
    LANE_WIDTH,
    NARROW_LANE_WIDTH,
  ];
  const laneWidth = candidates.find((width) => nodes.length * width <= availableColumns);
  return laneWidth === undefined ? new Lanes([], 0) : new Lanes(nodes, laneWidth);
}

/** Draws the lifelines row by row. It tracks the state of each node, so steps must be drawn in order. */
class Lanes {
  readonly #nodes: readonly string[];
  readonly #laneWidth: number;
  readonly #informed = new Set<string>();
  readonly #down = new Set<string>();
  /** Messages that are drawn but have not arrived yet. The receiver's lifeline changes only on arrival. */
  #inFlight: StoryStep[] = [];

  constructor(nodes: readonly string[], laneWidth: number) {
    this.#nodes = nodes;
    this.#laneWidth = laneWidth;
  }

  get width(): number {
    return this.#nodes.length * this.#laneWidth;
  }

  drawHeading(): string {
    // Escape the names, because a node can send to any destination.
    return this.#nodes
      .map((node) =>
        quoteSentence(node)
          .slice(0, this.#laneWidth - 1)
          .padEnd(this.#laneWidth),
      )
      .join("");
  }

  /** Draws a row in which nothing happens. */
  drawIdle(): string {
    return this.#nodes.map((node) => this.#drawLifeline(node).padEnd(this.#laneWidth)).join("");
  }

  drawStep(step: StoryStep): string {
    this.#deliverUntil(step.at);
    // Treat a node that sends a message as running, because the story may omit its restart.
    if (step.node !== undefined && step.message !== undefined && step.role !== "request")
      this.#down.delete(step.node);
    const cells = [...this.drawIdle()];
    const from = this.#findColumn(step.node);
    const to = this.#findColumn(step.to);
    if (step.node === undefined) {
      // An event of the network spans all lifelines.
      cells.fill(MARKS.cut, 0, this.width - this.#laneWidth + 1);
    } else if (from !== null && to !== null) {
      drawArrow(cells, from, to, step.role === "lost");
    } else if (from !== null) {
      cells[from] = step.isWrong === true ? "✗" : MARKS[step.role];
    }
    this.#apply(step);
    return cells.join("");
  }

  #apply(step: StoryStep): void {
    const { role, node, at, arrives = at } = step;
    if (role === "killed" && node !== undefined) {
      this.#down.add(node);
      this.#informed.delete(node);
    }
    if (role === "restarted" && node !== undefined) this.#down.delete(node);
    if (arrives > at) this.#inFlight.push(step);
    else this.#inform(step);
  }

  #deliverUntil(now: number): void {
    const stillInFlight: StoryStep[] = [];
    for (const message of this.#inFlight) {
      if ((message.arrives ?? 0) <= now) this.#inform(message);
      else stillInFlight.push(message);
    }
    this.#inFlight = stillInFlight;
  }

  #inform({ gives = [] }: StoryStep): void {
    for (const node of gives) this.#informed.add(node);
  }

  #findColumn(node: string | undefined): number | null {
    const lane = node === undefined ? -1 : this.#nodes.indexOf(node);
    return lane < 0 ? null : lane * this.#laneWidth;
  }

  #drawLifeline(node: string): string {
    if (this.#down.has(node)) return " ";
    return this.#informed.has(node) ? INFORMED_LIFELINE : LIFELINE;
  }
}

function drawArrow(cells: string[], from: number, to: number, isLost: boolean): void {
  if (from === to) {
    cells[from] = "↺";
    return;
  }
  const direction = to > from ? 1 : -1;
  for (let column = from + direction; column !== to; column += direction) {
    cells[column] = cells[column] === " " ? "─" : "┼";
  }
  cells[from] = direction > 0 ? "├" : "┤";
  if (isLost) {
    // The arrow stops short of the receiver's lifeline.
    cells[to - direction] = " ";
    cells[to - 2 * direction] = MARKS.lost;
  } else {
    cells[to] = direction > 0 ? "▶" : "◀";
  }
}
