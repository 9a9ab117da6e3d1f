/** The visible interval of the timeline, and how it is zoomed and panned. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { clamp } from "../geometry.ts";

export interface Span {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
}

/** Zooming in further would show no more detail. */
const MIN_SPAN_NS = 20_000;

/** Scales the span's duration by a factor. The time `pivot` keeps its position on the screen. */
export function zoomSpan({ from, to }: Span, factor: number, pivot: Nanoseconds, bounds: Span): Span {
  return clampSpan({ from: pivot - (pivot - from) * factor, to: pivot + (to - pivot) * factor }, bounds);
}

export function panSpan({ from, to }: Span, offset: Nanoseconds, bounds: Span): Span {
  return clampSpan({ from: from + offset, to: to + offset }, bounds);
}

/** Returns the nearest span that lies within the bounds and is not too short. */
export function clampSpan({ from, to }: Span, bounds: Span): Span {
  const duration = clamp(to - from, MIN_SPAN_NS, bounds.to - bounds.from);
  const start = clamp(from, bounds.from, bounds.to - duration);
  return { from: start, to: start + duration };
}

export function overlaps(a: Span, b: Span): boolean {
  return a.to >= b.from && a.from <= b.to;
}
