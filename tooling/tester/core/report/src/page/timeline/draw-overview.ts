/**
 * Draws the overview: a histogram of the whole run's messages, with its partitions, losses and failed
 * operations, and a frame around the visible span. Lengths are in CSS pixels.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { createSegment } from "../geometry.ts";
import {
  type Context,
  createHatching,
  type DrawState,
  drawBaseline,
  drawMarginLabel,
  strokeSegments,
} from "./canvas.ts";
import { AXIS_Y, OVERVIEW, timeToX } from "./layout.ts";

const HEIGHT = OVERVIEW.bottom - OVERVIEW.top;
const BAR = { pitch: 3, width: 2, maxHeight: HEIGHT - 6 };
const BAR_OPACITY = { insideFrame: 0.9, outsideFrame: 0.35 };
/** Losses are marked below the histogram, and failed operations above it. */
const TICK = { width: 1.5, height: 5, lossY: OVERVIEW.bottom + 3, failureY: OVERVIEW.top - 4 };
const MIN_FRAME_WIDTH = 3;
/** Two connector lines join the frame to the ends of the time axis. They stop here, above the axis labels. */
const CONNECTOR_END_Y = AXIS_Y - 12;

/** The visible span, in the overview's coordinates. */
interface Frame {
  readonly left: number;
  readonly right: number;
}

export function drawOverview(context: Context, state: DrawState): void {
  const { tracks, partitions, span, theme, layout } = state;
  context.fillStyle = createHatching(context, theme);
  for (const { from, to } of partitions) {
    context.fillRect(toX(state, from), OVERVIEW.top, toX(state, to) - toX(state, from), HEIGHT);
  }

  const showsWholeRun = span.from <= tracks.extent.from && span.to >= tracks.extent.to;
  const left = toX(state, span.from);
  const frame = showsWholeRun ? null : { left, right: Math.max(toX(state, span.to), left + MIN_FRAME_WIDTH) };
  // If the nodes send each other no messages, the histogram counts operations.
  const hasMessages = tracks.messages.length > 0;
  const times = hasMessages
    ? tracks.messages.map(({ sentAt }) => sentAt)
    : tracks.operations.map(({ from }) => from);
  drawHistogram(context, state, times, frame);
  drawFaultTicks(context, state);
  drawBaseline(context, state, OVERVIEW.bottom);
  if (!layout.isNarrow) {
    drawMarginLabel(context, state, hasMessages ? "messages" : "operations", OVERVIEW.top + HEIGHT / 2);
  }
  if (frame !== null) drawFrame(context, state, frame);
}

function toX({ layout, tracks }: DrawState, at: Nanoseconds): number {
  return timeToX(layout, tracks.extent, at);
}

function drawHistogram(
  context: Context,
  state: DrawState,
  times: readonly Nanoseconds[],
  frame: Frame | null,
): void {
  const { left, right } = state.layout;
  const counts = new Map<number, number>();
  for (const at of times) {
    const bin = Math.floor((Math.min(toX(state, at), right - 1) - left) / BAR.pitch);
    counts.set(bin, (counts.get(bin) ?? 0) + 1);
  }
  const maxCount = Math.max(...counts.values());
  context.fillStyle = state.theme.faint;
  for (const [bin, count] of counts) {
    const x = left + bin * BAR.pitch;
    // A square-root scale keeps quiet periods visible beside bursts.
    const height = Math.sqrt(count / maxCount) * BAR.maxHeight;
    const isInsideFrame = frame === null || (x >= frame.left - BAR.pitch && x <= frame.right);
    context.globalAlpha = isInsideFrame ? BAR_OPACITY.insideFrame : BAR_OPACITY.outsideFrame;
    context.fillRect(x, OVERVIEW.bottom - height, BAR.width, height);
  }
  context.globalAlpha = 1;
}

function drawFaultTicks(context: Context, state: DrawState): void {
  const { messages, operations } = state.tracks;
  const drawTick = (x: number, y: number): void =>
    context.fillRect(x - TICK.width / 2, y, TICK.width, TICK.height);
  context.fillStyle = state.theme.bad;
  const losses = messages.filter(({ isLost }) => isLost);
  for (const x of new Set(losses.map(({ endedAt }) => Math.round(toX(state, endedAt)))))
    drawTick(x, TICK.lossY);
  for (const { isOk, to } of operations) {
    if (!isOk) drawTick(toX(state, to), TICK.failureY);
  }
}

function drawFrame(context: Context, { theme, layout }: DrawState, { left, right }: Frame): void {
  const leftConnector = createSegment(left, OVERVIEW.bottom, layout.left, CONNECTOR_END_Y);
  const rightConnector = createSegment(right, OVERVIEW.bottom, layout.right, CONNECTOR_END_Y);
  strokeSegments(context, theme.soft, 1, leftConnector, rightConnector);
  context.strokeStyle = theme.ink;
  context.lineWidth = 1.5;
  context.strokeRect(left, OVERVIEW.top, right - left, HEIGHT);
}
