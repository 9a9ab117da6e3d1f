/** Geometry that the SVG and canvas diagrams share. All lengths are in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Segment {
  readonly start: Point;
  readonly end: Point;
}

/** A lost message is drawn over this fraction of the distance to the next lane. */
export const LOST_MESSAGE_REACH = 0.45;

/** If `min` exceeds `max`, `max` wins. */
export function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}

export function createSegment(x1: number, y1: number, x2: number, y2: number): Segment {
  return { start: { x: x1, y: y1 }, end: { x: x2, y: y2 } };
}

export function distanceToSegment({ start, end }: Segment, { x, y }: Point): number {
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  const squaredLength = dx * dx + dy * dy || 1;
  const projection = clamp(((x - start.x) * dx + (y - start.y) * dy) / squaredLength, 0, 1);
  return Math.hypot(x - (start.x + projection * dx), y - (start.y + projection * dy));
}

export interface ArrowHead {
  /** The middle of the side opposite the tip. */
  readonly base: Point;
  readonly corners: readonly [Point, Point];
}

/** Computes a triangle whose tip is the end of the segment. */
export function computeArrowHead(
  { start, end }: Segment,
  size: { readonly length: number; readonly halfWidth: number },
): ArrowHead {
  const segmentLength = Math.hypot(end.x - start.x, end.y - start.y) || 1;
  const dx = (end.x - start.x) / segmentLength;
  const dy = (end.y - start.y) / segmentLength;
  const base = { x: end.x - size.length * dx, y: end.y - size.length * dy };
  const left = { x: base.x - size.halfWidth * dy, y: base.y + size.halfWidth * dx };
  const right = { x: base.x + size.halfWidth * dy, y: base.y - size.halfWidth * dx };
  return { base, corners: [left, right] };
}

/** Returns SVG path commands for a cross that is centred on the path's current point. */
export function crossPath(size: number): string {
  return `m${-size / 2} ${-size / 2}l${size} ${size}m0 ${-size}l${-size} ${size}`;
}
