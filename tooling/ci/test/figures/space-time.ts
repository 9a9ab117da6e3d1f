/** Draws a part of a run as a space-time diagram: a line for each process, and an arrow for each message. */
import type { SimulatedMessage, SimulatedOperation, SimulatedRun } from "@gossip-glomers/cli/simulate";
import { listServerMessages } from "./run.ts";
import { drawArrow, drawDot, drawLine, drawText, isText, type Point, type Tone, WIDTH_PX } from "./svg.ts";

export interface Label {
  readonly text?: string;
  readonly tone: Tone;
  /** Moves the text to one side of its arrow. Use this when another arrow is close. */
  readonly anchor?: "start" | "end";
}

export interface OperationLabel {
  readonly text: string;
  readonly tone: Tone;
}

export interface SpaceTime {
  readonly run: SimulatedRun;
  readonly lanes: readonly string[];
  readonly topPx: number;
  readonly laneGapPx: number;
  /** The window, in milliseconds since the first operation that has a label. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly tickMs: number;
  labelMessage(message: SimulatedMessage): Label;
  labelOperation(operation: SimulatedOperation): OperationLabel | undefined;
}

const LEFT_PX = 64;
const RIGHT_PX = WIDTH_PX - 24;

type Locate = (lane: string, at: number) => Point;

export function drawSpaceTime(diagram: SpaceTime): string[] {
  const { run, lanes, topPx, laneGapPx, fromMs, toMs, tickMs } = diagram;
  const origin = run.operations.find(diagram.labelOperation)?.startedAt ?? 0;
  const isShown = (at: number): boolean => at >= origin + fromMs && at <= origin + toMs;
  const locate: Locate = (lane, at) => ({
    x: LEFT_PX + ((at - origin - fromMs) / (toMs - fromMs)) * (RIGHT_PX - LEFT_PX),
    y: topPx + lanes.indexOf(lane) * laneGapPx,
  });

  const shapes: string[] = [];
  for (const lane of lanes) {
    const start = locate(lane, origin + fromMs);
    shapes.push(drawLine([start, locate(lane, origin + toMs)], "plain"));
    shapes.push(drawText({ x: start.x - 8, y: start.y + 4 }, lane, "plain", "end"));
  }
  for (let ms = 0; ms < toMs; ms += tickMs) {
    const { x, y } = locate(lanes.at(-1) ?? "", origin + ms);
    shapes.push(drawText({ x, y: y + 46 }, `${ms.toLocaleString("en")} ms`, "muted"));
  }
  for (const message of listServerMessages(run)) {
    if (!isShown(message.sentAt) || !isShown(message.receivedAt ?? message.sentAt)) continue;
    shapes.push(...drawMessage(message, diagram.labelMessage(message), locate));
  }
  for (const operation of run.operations) {
    const label = diagram.labelOperation(operation);
    if (label === undefined || operation.node === undefined || !isShown(operation.endedAt)) continue;
    const { x, y } = locate(operation.node, operation.endedAt);
    const textY = operation.node === lanes[0] ? y - 12 : y + 21;
    shapes.push(drawDot({ x, y }, label.tone), drawText({ x, y: textY }, label.text, label.tone));
  }
  // Text comes last, so that no line crosses it.
  return [...shapes.filter((shape) => !isText(shape)), ...shapes.filter(isText)];
}

function drawMessage(
  { src, dest, sentAt, receivedAt }: SimulatedMessage,
  { text, tone, anchor }: Label,
  locate: Locate,
): string[] {
  const from = locate(src, sentAt);
  const to = locate(dest, receivedAt ?? sentAt);
  if (receivedAt === null) {
    const end = { x: to.x + 8, y: to.y + 22 * Math.sign(from.y - to.y) };
    return [drawLine([from, end], tone), drawText({ x: end.x, y: end.y + 4 }, "✕", "wrong")];
  }
  const arrow = drawArrow(from, to, tone);
  if (text === undefined) return [arrow];
  // Place the label near the sender, so that the labels of a request and its reply get different heights.
  const x = (2 * from.x + to.x) / 3 + { start: 8, middle: 0, end: -8 }[anchor ?? "middle"];
  return [arrow, drawText({ x, y: (2 * from.y + to.y) / 3 + 4 }, text, tone, anchor)];
}
