/** Draws the timeline on a canvas. Lengths are in CSS pixels. */

import { formatDuration } from "@gossip-glomers/diagnostics";
import type { Nanoseconds } from "@gossip-glomers/trace";
import { pluralize } from "../../format.ts";
import { computeTimeTicks } from "../format.ts";
import { createSegment } from "../geometry.ts";
import {
  type Context,
  type DrawState,
  drawBaseline,
  drawMarginLabel,
  LABEL_BASELINE,
  LABEL_FONT,
  MAX_MARKS,
  PIXEL_CENTRE,
  strokeSegments,
} from "./canvas.ts";
import { drawLanes } from "./draw-lanes.ts";
import { drawOverview } from "./draw-overview.ts";
import { AXIS_Y, FOLD_BAND_WIDTH, foldToX, LATENCY_PLOT, latencyToY, timeToX } from "./layout.ts";
import { listUnfoldedSpans } from "./time-scale.ts";
import { countRepeats, findPlottedOperations } from "./tracks.ts";

const TICK_SPACING = 150;
const LABEL_GAP = 8;
const GRID_TOP = AXIS_Y + 10;
const LATENCY_DOT_SIZE = 2.5;
const FAILURE_RING = { radius: 3.5, lineWidth: 1.5 };

export function drawTimeline(canvas: HTMLCanvasElement, state: DrawState): void {
  const context = canvas.getContext("2d");
  if (context === null) return;
  const { width, height } = state.layout;
  const deviceWidth = Math.round(width * devicePixelRatio);
  const deviceHeight = Math.round(height * devicePixelRatio);
  // Assigning a size reallocates the canvas, even if the size is unchanged.
  if (canvas.width !== deviceWidth || canvas.height !== deviceHeight) {
    canvas.width = deviceWidth;
    canvas.height = deviceHeight;
  }
  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  context.clearRect(0, 0, width, height);
  drawOverview(context, state);
  drawTimeAxis(context, state);
  drawLatencyPlot(context, state);
  drawLanes(context, state);
}

function drawTimeAxis(context: Context, { tracks, span, theme, layout }: DrawState): void {
  const toX = (at: Nanoseconds): number => timeToX(layout, span, at);
  context.font = LABEL_FONT;
  context.textAlign = "center";
  const labelled: { readonly x: number; readonly width: number }[] = [];
  const drawLabel = (text: string, centre: number): void => {
    const { width } = context.measureText(text);
    const x = Math.min(centre, layout.width - width / 2);
    if (labelled.some((other) => Math.abs(other.x - x) < (other.width + width) / 2 + LABEL_GAP)) return;
    labelled.push({ x, width });
    context.fillStyle = theme.soft;
    context.fillText(text, x, AXIS_Y + LABEL_BASELINE);
  };
  for (const { from, to } of span.folds ?? []) {
    const centre = foldToX(layout, span, { from, to });
    context.fillStyle = theme.hairline;
    context.fillRect(centre - FOLD_BAND_WIDTH / 2, GRID_TOP, FOLD_BAND_WIDTH, layout.height);
    drawLabel(`+${formatDuration(to - from)}`, centre);
    context.fillStyle = theme.soft;
    const repeatCount = countRepeats(tracks, { from, to });
    if (repeatCount > 0)
      drawUpwards(context, pluralize(repeatCount, "repeat"), centre, layout.height - LABEL_GAP);
  }
  for (const part of listUnfoldedSpans(span).filter(({ from, to }) => from < to)) {
    for (const { at, label } of computeTimeTicks(part, (toX(part.to) - toX(part.from)) / TICK_SPACING)) {
      const x = Math.round(toX(at)) + PIXEL_CENTRE;
      strokeSegments(context, theme.hairline, 1, createSegment(x, GRID_TOP, x, layout.height));
      drawLabel(`${label} s`, x);
    }
  }
}

function drawUpwards(context: Context, text: string, x: number, bottom: number): void {
  context.save();
  context.translate(x, bottom);
  context.rotate(-Math.PI / 2);
  context.textAlign = "left";
  context.textBaseline = "middle";
  context.fillText(text, 0, 0);
  context.restore();
}

/** Draws each operation at the height of its latency: a dot if it succeeded, and otherwise a ring. */
function drawLatencyPlot(context: Context, state: DrawState): void {
  const { tracks, span, theme, layout } = state;
  const { top, bottom } = LATENCY_PLOT;
  const { operations, maxLatency } = findPlottedOperations(tracks, span);
  if (maxLatency > 0) drawMarginLabel(context, state, formatDuration(maxLatency), top);
  drawMarginLabel(context, state, "latency", (top + bottom) / 2);
  drawMarginLabel(context, state, "0", bottom);
  drawBaseline(context, state, bottom);

  // Only successful operations are sampled. Every failure is drawn.
  const stride = Math.ceil(operations.length / MAX_MARKS);
  context.lineWidth = FAILURE_RING.lineWidth;
  context.strokeStyle = theme.bad;
  context.fillStyle = theme.ink;
  for (const [index, { from, to, isOk }] of operations.entries()) {
    const x = timeToX(layout, span, from);
    const y = latencyToY(to - from, maxLatency);
    if (!isOk) {
      context.beginPath();
      context.arc(x, y, FAILURE_RING.radius, 0, 2 * Math.PI);
      context.stroke();
    } else if (index % stride === 0) {
      context.fillRect(
        x - LATENCY_DOT_SIZE / 2,
        y - LATENCY_DOT_SIZE / 2,
        LATENCY_DOT_SIZE,
        LATENCY_DOT_SIZE,
      );
    }
  }
}
