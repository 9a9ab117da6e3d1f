/** The state and the primitives that all parts of the timeline are drawn with. Lengths are in CSS pixels. */
import type { Partition } from "../../page-data.ts";
import type { FollowedValue } from "../follow.ts";
import { cssFont } from "../font.ts";
import { createSegment, type Segment } from "../geometry.ts";
import type { Layout } from "./layout.ts";
import type { Theme } from "./theme.ts";
import type { TimeScale } from "./time-scale.ts";
import type { Tracks } from "./tracks.ts";

export type Context = CanvasRenderingContext2D;

export interface DrawState {
  readonly tracks: Tracks;
  readonly partitions: readonly Partition[];
  readonly span: TimeScale;
  readonly followed: FollowedValue | null;
  readonly theme: Theme;
  readonly layout: Layout;
  readonly labelOperation: (index: number) => string;
}

/** Larger sets are sampled: more marks would look the same, and take longer than a frame to draw. */
export const MAX_MARKS = 5_000;

/** A line that is one pixel wide is sharp only if it runs through the centres of pixels. */
export const PIXEL_CENTRE = 0.5;

export const LABEL_FONT: string = cssFont(12.5);
/** The distance from the vertical centre of a label to its baseline. */
export const LABEL_BASELINE = 4;
/** The distance between a label in the left margin and the plot. */
export const MARGIN_LABEL_GAP = 12;

export function strokeSegments(
  context: Context,
  colour: string,
  width: number,
  ...segments: readonly Segment[]
): void {
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.beginPath();
  for (const { start, end } of segments) {
    context.moveTo(start.x, start.y);
    context.lineTo(end.x, end.y);
  }
  context.stroke();
}

/** Draws the horizontal line below a plot. */
export function drawBaseline(context: Context, { theme, layout }: DrawState, y: number): void {
  strokeSegments(
    context,
    theme.life,
    1,
    createSegment(layout.left, y + PIXEL_CENTRE, layout.right, y + PIXEL_CENTRE),
  );
}

export function drawMarginLabel(
  context: Context,
  { theme, layout }: DrawState,
  text: string,
  y: number,
): void {
  context.font = LABEL_FONT;
  context.textAlign = "right";
  context.fillStyle = theme.soft;
  context.fillText(text, layout.left - MARGIN_LABEL_GAP, y + LABEL_BASELINE);
}

const HATCH_TILE_SIZE = 8;

/** Returns a fill of diagonal lines, which marks a partition. */
export function createHatching(context: Context, theme: Theme): CanvasPattern | string {
  const size = HATCH_TILE_SIZE;
  const tile = document.createElement("canvas");
  tile.width = size;
  tile.height = size;
  const tileContext = tile.getContext("2d");
  if (tileContext === null) return theme.cut;
  tileContext.fillStyle = theme.cut;
  tileContext.fillRect(0, 0, size, size);
  // Also draw the neighbouring tiles' diagonals, which touch this tile's corners.
  const diagonals = [-size, 0, size].map((x) => createSegment(x, size, x + size, 0));
  strokeSegments(tileContext, theme.hatch, 1, ...diagonals);
  return context.createPattern(tile, "repeat") ?? theme.cut;
}
