/**
 * Draws the lanes with their messages and operations. The fewer items are visible, the more detail each
 * one gets. Lengths are in CSS pixels.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { cssFont, FONT_WEIGHTS } from "../font.ts";
import { clamp, computeArrowHead, createSegment, type Point, type Segment } from "../geometry.ts";
import {
  type Context,
  createHatching,
  type DrawState,
  LABEL_FONT,
  MARGIN_LABEL_GAP,
  MAX_MARKS,
  strokeSegments,
} from "./canvas.ts";
import {
  FOLD_BAND_WIDTH,
  foldToX,
  LANE_AREA_TOP,
  laneToOperationY,
  laneToY,
  placeMessage,
  timeToX,
} from "./layout.ts";
import { findUnfoldedMessages, findUnfoldedOperations, type MessageTrack } from "./tracks.ts";

const LANE_STYLE = {
  compact: { hatchHeight: 12, fontSize: 12, followedWidth: 2.5 },
  tall: { hatchHeight: 20, fontSize: 14, followedWidth: 4 },
};
const NAME_BASELINE = 5;

/** With this many visible messages or more, arrowheads and crosses are omitted. */
const MESSAGE_DETAIL_LIMIT = 110;
/** The opacities of the visible messages add up to about this, so dense traffic is paler. */
const TOTAL_OPACITY = 170;
const OPACITY = { max: 0.8, minDelivered: 0.07, minLost: 0.3 };
/** While a value is followed, the opacity of all other messages is multiplied by this. */
const BACKGROUND_DIMMING = 0.45;
const FOLLOWED_MESSAGE_WIDTH = 1.6;
const ARROW_HEAD = { length: 8, halfWidth: 3 };
const CROSS_RADIUS = 4;

/** With this many visible operations or more, they appear only in the latency plot. */
const OPERATION_DETAIL_LIMIT = 60;
const OPERATION_BAR = { thickness: 2.5, minLength: 2 };
const OPERATION_LABEL = { minPlotRight: 500, gap: 8, offset: 5, offsetBelowLane: 16 };

export function drawLanes(context: Context, state: DrawState): void {
  const { left, right, height } = state.layout;
  drawLaneLines(context, state);
  context.save();
  context.beginPath();
  context.rect(left, LANE_AREA_TOP, right - left, height);
  context.clip();
  drawMessages(context, state);
  drawOperations(context, state);
  context.restore();
}

function drawLaneLines(context: Context, state: DrawState): void {
  const { tracks, partitions, span, theme, followed, layout } = state;
  const { left, right } = layout;
  const { hatchHeight, fontSize, followedWidth } = layout.isCompact ? LANE_STYLE.compact : LANE_STYLE.tall;
  const toX = (at: Nanoseconds): number => clamp(timeToX(layout, span, at), left, right);
  context.fillStyle = createHatching(context, theme);
  for (const { from, to, cutOff } of partitions) {
    for (const node of cutOff) {
      const y = laneToY(layout, tracks.lanes.indexOf(node));
      context.fillRect(toX(from), y - hatchHeight / 2, toX(to) - toX(from), hatchHeight);
    }
  }
  context.textAlign = "right";
  context.font = cssFont(fontSize, FONT_WEIGHTS.bold);
  context.fillStyle = theme.ink;
  for (const [lane, name] of tracks.lanes.entries()) {
    const y = laneToY(layout, lane);
    context.fillText(name, left - MARGIN_LABEL_GAP, y + NAME_BASELINE);
    strokeSegments(context, theme.life, 1, createSegment(left, y, right, y));
    const receivedAt = followed?.receivedAt.get(name);
    if (receivedAt !== undefined) {
      strokeSegments(context, theme.good, followedWidth, createSegment(toX(receivedAt), y, right, y));
    }
  }
}

function drawMessages(context: Context, { tracks, span, followed, theme, layout }: DrawState): void {
  const visible = findUnfoldedMessages(tracks, span);
  const isDetailed = visible.length < MESSAGE_DETAIL_LIMIT;
  const drawMessage = (message: MessageTrack, colour: string, width: number): void => {
    const line = placeMessage(message, span, layout);
    const cross = isDetailed && message.isLost ? createCross(line.end) : [];
    strokeSegments(context, colour, width, line, ...cross);
    if (isDetailed && !message.isLost) drawArrowHead(context, line, colour);
  };
  const drawGroup = (messages: readonly MessageTrack[], colour: string, minOpacity: number): void => {
    const opacity = clamp(TOTAL_OPACITY / messages.length, minOpacity, OPACITY.max);
    context.globalAlpha = followed === null ? opacity : opacity * BACKGROUND_DIMMING;
    const stride = Math.ceil(messages.length / MAX_MARKS);
    for (const [index, message] of messages.entries()) {
      if (index % stride === 0) drawMessage(message, colour, 1);
    }
  };
  // Draw lost messages as a separate group, so that they stay visible in heavy traffic.
  const delivered = visible.filter(({ isLost }) => !isLost);
  const lost = visible.filter(({ isLost }) => isLost);
  drawGroup(delivered, theme.ink, OPACITY.minDelivered);
  drawGroup(lost, theme.bad, OPACITY.minLost);
  context.globalAlpha = 1;
  for (const message of visible) {
    if (followed?.messageIds.has(message.id) !== true) continue;
    drawMessage(message, message.isLost ? theme.bad : theme.good, FOLLOWED_MESSAGE_WIDTH);
  }
}

function createCross({ x, y }: Point): readonly Segment[] {
  const radius = CROSS_RADIUS;
  return [
    createSegment(x - radius, y - radius, x + radius, y + radius),
    createSegment(x - radius, y + radius, x + radius, y - radius),
  ];
}

function drawArrowHead(context: Context, line: Segment, colour: string): void {
  context.fillStyle = colour;
  context.beginPath();
  context.moveTo(line.end.x, line.end.y);
  for (const { x, y } of computeArrowHead(line, ARROW_HEAD).corners) context.lineTo(x, y);
  context.fill();
}

/**
 * Draws each operation as a bar above its node's line. Omits a bar's label if it would overlap another label,
 * a message or a fold in the time axis.
 */
function drawOperations(context: Context, { tracks, span, theme, layout, labelOperation }: DrawState): void {
  const visible = findUnfoldedOperations(tracks, span).filter(({ lane }) => lane !== null);
  if (visible.length >= OPERATION_DETAIL_LIMIT || layout.isCompact) return;
  context.textAlign = "left";
  context.font = LABEL_FONT;
  const hasLabels = layout.right >= OPERATION_LABEL.minPlotRight;
  const lines = findUnfoldedMessages(tracks, span).map((message) => placeMessage(message, span, layout));
  const foldXs = (span.folds ?? []).map((fold) => foldToX(layout, span, fold));
  const nextFreeXByLane = new Map<number, number>();
  for (const { index, lane, from, to, isOk } of visible) {
    if (lane === null) continue;
    const y = laneToOperationY(layout, lane);
    const startX = timeToX(layout, span, from);
    const endX = Math.max(timeToX(layout, span, to), startX + OPERATION_BAR.minLength);
    strokeSegments(
      context,
      isOk ? theme.ink : theme.bad,
      OPERATION_BAR.thickness,
      createSegment(startX, y, endX, y),
    );

    const labelX = Math.max(startX, layout.left);
    if (!hasLabels || labelX < (nextFreeXByLane.get(lane) ?? 0)) continue;
    const label = labelOperation(index);
    const labelEndX = labelX + context.measureText(label).width;
    // Put the last lane's labels below it, where no message can cross them.
    const isLastOfSeveral = lane > 0 && lane === tracks.lanes.length - 1;
    const labelY = isLastOfSeveral
      ? laneToY(layout, lane) + OPERATION_LABEL.offsetBelowLane
      : y - OPERATION_LABEL.offset;
    if (labelEndX > layout.right || lines.some((line) => crosses(line, labelX, labelEndX, labelY))) continue;
    if (foldXs.some((x) => labelX < x + FOLD_BAND_WIDTH / 2 && x - FOLD_BAND_WIDTH / 2 < labelEndX)) continue;
    nextFreeXByLane.set(lane, labelEndX + OPERATION_LABEL.gap);
    context.fillStyle = theme.soft;
    context.fillText(label, labelX, labelY);
  }
}

/** Whether a line passes the height `y` between `left` and `right`. */
function crosses({ start, end }: Segment, left: number, right: number, y: number): boolean {
  const fraction = (y - start.y) / (end.y - start.y);
  const x = start.x + fraction * (end.x - start.x);
  return fraction >= 0 && fraction <= 1 && left <= x && x <= right;
}
