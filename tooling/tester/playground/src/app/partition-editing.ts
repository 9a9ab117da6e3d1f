/** Computes a partition's interval from gestures on the timeline. All times are in seconds. */
import type { Interval } from "../workspace/partition.ts";

const MIN_DURATION_SECONDS = 0.3;

export type Edge = keyof Interval;

export interface Drag {
  /** The part of the interval that follows the pointer. */
  readonly target: Edge | "both";
  readonly startedAt: number;
  readonly original: Interval;
}

/**
 * Starts a drag. Dragging an edge resizes the interval, dragging the inside moves it, and dragging elsewhere
 * draws a new interval.
 *
 * @param tolerance the distance within which the pointer grabs an edge
 */
export function startDrag(at: number, interval: Interval | null, tolerance: number): Drag {
  if (interval !== null) {
    const grab = { startedAt: at, original: interval };
    if (Math.abs(at - interval.from) < tolerance) return { ...grab, target: "from" };
    if (Math.abs(at - interval.to) < tolerance) return { ...grab, target: "to" };
    if (at > interval.from && at < interval.to) return { ...grab, target: "both" };
  }
  return { target: "to", startedAt: at, original: { from: at, to: at } };
}

/** Returns the interval for the pointer's position, or null if it would be too short. */
export function continueDrag(
  { target, startedAt, original }: Drag,
  at: number,
  runLength: number,
): Interval | null {
  const shift = clamp(at - startedAt, -original.from, runLength - original.to);
  const moved = { from: original.from + shift, to: original.to + shift };
  const resized = target === "from" ? { ...original, from: at } : { ...original, to: at };
  const { from, to } = target === "both" ? moved : resized;
  if (Math.abs(to - from) < MIN_DURATION_SECONDS) return null;
  // An edge may be dragged past the other one.
  return { from: roundToTenths(Math.min(from, to)), to: roundToTenths(Math.max(from, to)) };
}

/**
 * Moves one edge for an arrow key press. The edge stays within the run, and at least `MIN_DURATION_SECONDS`
 * from the other edge.
 */
export function nudgeEdge({ from, to }: Interval, edge: Edge, delta: number, runLength: number): Interval {
  // Shortening the run can shrink the interval below the minimum.
  const latestStart = Math.max(to - MIN_DURATION_SECONDS, 0);
  if (edge === "from") return { from: roundToTenths(clamp(from + delta, 0, latestStart)), to };
  return { from, to: roundToTenths(clamp(to + delta, from + MIN_DURATION_SECONDS, runLength)) };
}

export function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}

function roundToTenths(seconds: number): number {
  return Math.round(seconds * 10) / 10;
}
