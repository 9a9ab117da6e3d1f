/** Maps drags and key presses to the span that the timeline shows next. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { type Layout, OVERVIEW, xToTime } from "./layout.ts";
import { clampSpan, panSpan, type Span, zoomSpan } from "./span.ts";
import { fractionToTime, magnify, type TimeScale } from "./time-scale.ts";

export interface Drag {
  /** "select" zooms to a range dragged in the plot, and "overview" to a range dragged in the overview. */
  readonly kind: "select" | "pan" | "overview";
  readonly startX: number;
  readonly currentX: number;
  readonly startSpan: Span;
}

export interface Viewport {
  readonly layout: Layout;
  readonly span: TimeScale;
  /** The whole run. */
  readonly bounds: Span;
}

/** Extends the overview's hit area to the loss ticks below it. */
const OVERVIEW_HIT_BOTTOM = OVERVIEW.bottom + 8;
/** A drag up to this distance is a click. */
const CLICK_TOLERANCE_PX = 4;
const KEY_ZOOM_FACTOR = 0.6;
const KEY_PAN_FRACTION = 0.2;
/** Turning the wheel by this delta zooms by a factor of e. */
const WHEEL_ZOOM_DELTA = 300;

export function startDrag({ offsetX, offsetY, shiftKey }: PointerEvent, span: Span): Drag {
  const drag = { startX: offsetX, currentX: offsetX, startSpan: span };
  if (offsetY < OVERVIEW_HIT_BOTTOM) return { ...drag, kind: "overview" };
  return { ...drag, kind: shiftKey ? "pan" : "select" };
}

/** Returns the horizontal range that a drag selects, or null if it pans or is still a click. */
export function findSelectedRange({ kind, startX, currentX }: Drag): { left: number; right: number } | null {
  if (kind === "pan" || Math.abs(currentX - startX) <= CLICK_TOLERANCE_PX) return null;
  return { left: Math.min(startX, currentX), right: Math.max(startX, currentX) };
}

export function spanWhilePanning({ startX, startSpan }: Drag, x: number, { layout, bounds }: Viewport): Span {
  const offset = xToTime(layout, startSpan, startX) - xToTime(layout, startSpan, x);
  return panSpan(startSpan, offset, bounds);
}

/** Returns null for a click on the plot, which leaves the span as it is. */
export function spanAfterDrag(drag: Drag, x: number, { layout, span, bounds }: Viewport): Span | null {
  const toTime = (position: number): Nanoseconds =>
    xToTime(layout, drag.kind === "overview" ? bounds : span, position);
  const range = findSelectedRange(drag);
  if (range !== null) return clampSpan({ from: toTime(range.left), to: toTime(range.right) }, bounds);
  if (drag.kind !== "overview") return null;
  // A click on the overview centres the span there.
  return panSpan(span, toTime(x) - (span.from + span.to) / 2, bounds);
}

export function spanAfterWheel({ deltaY, offsetX }: WheelEvent, { layout, span, bounds }: Viewport): Span {
  return zoom(span, Math.exp(deltaY / WHEEL_ZOOM_DELTA), xToTime(layout, span, offsetX), bounds);
}

function zoom(scale: TimeScale, factor: number, pivot: Nanoseconds, bounds: Span): Span {
  return factor < 1
    ? clampSpan(magnify(scale, factor, pivot), bounds)
    : zoomSpan(scale, factor, pivot, bounds);
}

/** Returns null for a key that neither zooms nor pans. */
export function spanAfterKey(key: string, { span, bounds }: Viewport): Span | null {
  const centre = fractionToTime(span, 0.5);
  const panStep = (span.to - span.from) * KEY_PAN_FRACTION;
  switch (key) {
    case "+":
    case "=":
      return zoom(span, KEY_ZOOM_FACTOR, centre, bounds);
    case "-":
      return zoom(span, 1 / KEY_ZOOM_FACTOR, centre, bounds);
    case "ArrowLeft":
      return panSpan(span, -panStep, bounds);
    case "ArrowRight":
      return panSpan(span, panStep, bounds);
    case "0":
      return bounds;
    default:
      return null;
  }
}
