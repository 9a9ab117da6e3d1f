/**
 * Lays out a linearization with time running down: one line per operation, in the order in which they take
 * effect, and one lane per client.
 *
 * Lines are evenly spaced, so the vertical axis is not to scale. But it keeps the order of all invocations
 * and completions, so two bars overlap exactly if their operations do.
 */

import type { FaultRow, OperationRow } from "@gossip-glomers/diagnostics";
import { countBefore } from "@gossip-glomers/trace";
import { clamp } from "../geometry.ts";

export const LINE_HEIGHT_PX = 26;

const LANES_WIDTH_PX = 220;
const MIN_LANE_WIDTH_PX = 5;
const MAX_LANE_WIDTH_PX = 26;

/**
 * How many rows around the blocked operation are shown initially, in addition to the witness and its faults.
 */
const ROWS_BEFORE_BLOCKED = 8;
const ROWS_AFTER_BLOCKED = 3;
const MAX_DISTANT_FAULTS = 4;
const ROWS_PER_EXPANSION = 50;

export type Row = OperationRow | FaultRow;

/** Consecutive rows that are hidden. */
export interface Gap {
  readonly kind: "gap";
  readonly position: number;
  readonly rows: readonly Row[];
}

export type Line = Row | Gap;

/** An operation's interval and linearization point, in pixels from the top of the first line. */
export interface Bar {
  readonly row: OperationRow;
  readonly x: number;
  readonly top: number;
  readonly point: number;
  readonly bottom: number;
}

export interface Lanes {
  readonly processes: readonly number[];
  readonly laneWidth: number;
  readonly bars: readonly Bar[];
}

export function selectInitialRows(rows: readonly Row[]): ReadonlySet<Row> {
  const blockedAt = rows.findIndex(({ kind }) => kind === "blocked");
  const nearby = rows.slice(Math.max(blockedAt - ROWS_BEFORE_BLOCKED, 0), blockedAt + 1 + ROWS_AFTER_BLOCKED);
  const witness = rows.filter((row) => row.kind !== "fault" && row.isWitness);
  const lastUpdate = rows.filter((row) => row.kind === "linearized" && row.hasChangedState).slice(-1);
  const since = Math.min(...[...witness, ...lastUpdate].map(({ position }) => position));
  const faults = rows.filter(({ kind, position }) => kind === "fault" && position > since);
  return new Set([...nearby, ...witness, ...lastUpdate, ...faults.slice(0, MAX_DISTANT_FAULTS)]);
}

/** Returns the rows of a gap that one click reveals. */
export function expandGap({ rows }: Gap): readonly Row[] {
  return rows.slice(-ROWS_PER_EXPANSION);
}

export function listLines(rows: readonly Row[], shown: ReadonlySet<Row>): readonly Line[] {
  const lines: Line[] = [];
  let hidden: Row[] = [];
  function closeGap(): void {
    const [first] = hidden;
    // Show a single hidden row, because a gap marker would take as much room.
    if (first !== undefined)
      lines.push(hidden.length === 1 ? first : { kind: "gap", position: first.position, rows: hidden });
    hidden = [];
  }
  for (const row of rows) {
    if (shown.has(row)) {
      closeGap();
      lines.push(row);
    } else {
      hidden.push(row);
    }
  }
  closeGap();
  return lines;
}

export function layOutLanes(lines: readonly Line[]): Lanes {
  const operations = lines.filter(isOperation);
  const processes = [...new Set(operations.map(({ process }) => process))].sort((a, b) => a - b);
  const laneWidth = clamp(
    Math.floor(LANES_WIDTH_PX / processes.length),
    MIN_LANE_WIDTH_PX,
    MAX_LANE_WIDTH_PX,
  );
  const heights = placeEvents(lines, operations);
  const bars: Bar[] = [];
  for (const [number, row] of lines.entries()) {
    if (!isOperation(row)) continue;
    const point = (number + 0.5) * LINE_HEIGHT_PX;
    const x = (processes.indexOf(row.process) + 0.5) * laneWidth;
    const top = heights.get(row.invocation) ?? point;
    bars.push({ row, x, top, point, bottom: heights.get(row.completion ?? -1) ?? point });
  }
  return { processes, laneWidth, bars };
}

export function isOperation(line: Line): line is OperationRow {
  return line.kind !== "gap" && line.kind !== "fault";
}

/** Returns the y of each invocation and completion. Events between the same two lines are evenly spaced. */
function placeEvents(
  lines: readonly Line[],
  operations: readonly OperationRow[],
): ReadonlyMap<number, number> {
  const events = operations.flatMap(({ invocation, completion }) => [invocation, completion ?? []].flat());
  const eventsAboveLine = new Map<number, number[]>();
  for (const index of events.sort((a, b) => a - b)) {
    const line = countBefore(lines, ({ position }) => position, index);
    eventsAboveLine.getOrInsertComputed(line, () => []).push(index);
  }
  const heights = new Map<number, number>();
  for (const [line, indices] of eventsAboveLine) {
    const from = Math.max(line - 0.5, 0);
    const to = Math.min(line + 0.5, lines.length);
    for (const [rank, index] of indices.entries()) {
      heights.set(index, (from + ((to - from) * (rank + 1)) / (indices.length + 1)) * LINE_HEIGHT_PX);
    }
  }
  return heights;
}
