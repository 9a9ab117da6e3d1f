/**
 * The geometry of the timeline's canvas, shared by drawing and hit testing. All lengths are in CSS pixels.
 *
 * From top to bottom: an overview of the whole run, the time axis, a latency plot, and one lane per node.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { createSegment, type Segment } from "../geometry.ts";
import type { Span } from "./span.ts";
import { fractionToTime, type TimeScale, timeToFraction } from "./time-scale.ts";
import type { MessageTrack } from "./tracks.ts";

export const OVERVIEW = { top: 4, bottom: 48 };
export const AXIS_Y = 74;
export const LATENCY_PLOT = { top: 92, bottom: 150 };
/** The lanes' area starts above the first lane, to make room for the labels of its operations. */
export const LANE_AREA_TOP = 164;
const FIRST_LANE_TOP = 172;

export const FOLD_BAND_WIDTH = 24;

const MAX_TALL_LANES = 10;
const LANE_HEIGHT = { compact: 18.6, tall: 46 };
/** An operation's bar is this far above its node's line. */
const OPERATION_BAR_OFFSET = 9;

/** How far a partitioned lane's hatching extends from its line, as a fraction of the lane height. */
const CUT_REACH = 0.28;

const NARROW_BELOW = 500;
const LEFT_MARGIN = { narrow: 62, wide: 76 };
const RIGHT_MARGIN = 18;

/** The horizontal extent of a time axis. */
export interface AxisRange {
  readonly left: number;
  readonly right: number;
}

export interface Layout extends AxisRange {
  readonly width: number;
  readonly height: number;
  readonly laneHeight: number;
  /** Whether there are so many nodes that the lanes are too thin to show operations. */
  readonly isCompact: boolean;
  readonly isNarrow: boolean;
}

export function layOutTimeline(laneCount: number, width: number): Layout {
  const isCompact = laneCount > MAX_TALL_LANES;
  const isNarrow = width < NARROW_BELOW;
  const laneHeight = isCompact ? LANE_HEIGHT.compact : LANE_HEIGHT.tall;
  return {
    left: isNarrow ? LEFT_MARGIN.narrow : LEFT_MARGIN.wide,
    right: width - RIGHT_MARGIN,
    width,
    height: FIRST_LANE_TOP + laneHeight * laneCount,
    laneHeight,
    isCompact,
    isNarrow,
  };
}

export function laneToY({ laneHeight }: Layout, lane: number): number {
  return FIRST_LANE_TOP + laneHeight * (lane + 0.5);
}

export function laneToOperationY(layout: Layout, lane: number): number {
  return laneToY(layout, lane) - OPERATION_BAR_OFFSET;
}

export function timeToX({ left, right }: AxisRange, scale: TimeScale, at: Nanoseconds): number {
  return left + timeToFraction(scale, at) * (right - left);
}

/** Returns the centre of a fold's band. */
export function foldToX(range: AxisRange, scale: TimeScale, { from, to }: Span): number {
  return timeToX(range, scale, (from + to) / 2);
}

export function xToTime({ left, right }: AxisRange, scale: TimeScale, x: number): Nanoseconds {
  return fractionToTime(scale, (x - left) / (right - left));
}

export function latencyToY(latency: Nanoseconds, maxLatency: Nanoseconds): number {
  const { top, bottom } = LATENCY_PLOT;
  return bottom - (latency / Math.max(maxLatency, 1)) * (bottom - top);
}

/** Returns the segment to draw for a message. A lost message stops at the edge of the partitioned lane. */
export function placeMessage(message: MessageTrack, span: TimeScale, layout: Layout): Segment {
  const senderY = laneToY(layout, message.senderLane);
  const receiverY = laneToY(layout, message.receiverLane);
  const reach = layout.laneHeight * CUT_REACH * Math.sign(receiverY - senderY);
  const dropY = message.isReceiverCutOff ? receiverY - reach : senderY + reach;
  const startX = timeToX(layout, span, message.sentAt);
  const endX = timeToX(layout, span, message.endedAt);
  return createSegment(startX, senderY, endX, message.isLost ? dropY : receiverY);
}
