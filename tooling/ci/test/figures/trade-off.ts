/**
 * Plots messages per operation against latency, with the limits of 3d and 3e in the background. Each
 * broadcast part is a dot. The final solution has two batching modes, and each is a curve.
 */

import { PROFILES, serveBroadcast } from "@gossip-glomers/broadcast/src/server";
import type { SimulatedRun } from "@gossip-glomers/cli/simulate";
import type { NodeSetup } from "@gossip-glomers/protocol";
import { BROADCAST } from "./designs.ts";
import { runOnce } from "./run.ts";
import { drawArea, drawDot, drawLine, drawPicture, drawRing, drawText, type Point } from "./svg.ts";

const MAX_LATENCY_MS = 2_100;
const MIN_MESSAGES = 0.2;
const MAX_MESSAGES = 100;

const LIMITS = [
  { part: "3d", messages: 30, latencyMs: 600 },
  { part: "3e", messages: 20, latencyMs: 2_000 },
];

/** A profile of the final solution, with other values for one of its options. */
interface Curve {
  readonly profile: keyof typeof PROFILES;
  readonly option: "batchDelayMs" | "intervalMs";
  readonly intervalsMs: readonly number[];
  readonly title: string;
  /** Where the title begins, relative to the profile's own point. */
  readonly titleOffset: Point;
}

const CURVES: readonly Curve[] = [
  {
    profile: "quick",
    option: "batchDelayMs",
    intervalsMs: [50, 100, 230, 320, 450],
    title: "quick: the hub's delay",
    titleOffset: { x: -92, y: 64 },
  },
  {
    profile: "frugal",
    option: "intervalMs",
    intervalsMs: [500, 700, 1_000, 1_300, 1_700],
    title: "frugal: the length of a round",
    titleOffset: { x: -60, y: -22 },
  },
];

function locate(latencyMs: number, messages: number): Point {
  const height = Math.log(messages / MIN_MESSAGES) / Math.log(MAX_MESSAGES / MIN_MESSAGES);
  return { x: 56 + (720 * latencyMs) / MAX_LATENCY_MS, y: 424 - 380 * height };
}

const locateRun = (run: SimulatedRun): Point => locate(run.latency.max, run.messagesPerOperation);

export async function drawTradeOff(runsByDesign: ReadonlyMap<string, SimulatedRun>): Promise<string> {
  const shapes = drawAxes();
  for (const { part, messages, latencyMs } of LIMITS) {
    const corner = locate(latencyMs, MIN_MESSAGES);
    shapes.push(drawArea(locate(0, messages), corner, "muted"));
    const { x, y } = locate(latencyMs, messages);
    shapes.push(drawText({ x: x - 6, y: y + 14 }, `limits of ${part}`, "muted", "end"));
  }
  for (const [name, run] of runsByDesign) {
    if (name.startsWith("final")) continue;
    const { x, y } = locateRun(run);
    shapes.push(drawDot({ x, y }, "plain"));
    shapes.push(drawText({ x: x + 7, y: y - 3 }, name.replace(/.*`--part (.*)`/, "$1"), "plain", "start"));
  }
  for (const curve of CURVES) shapes.push(...(await drawCurve(curve)));
  return drawPicture("Messages against latency for the designs of broadcast", 480, shapes);
}

async function drawCurve({ profile, option, intervalsMs, title, titleOffset }: Curve): Promise<string[]> {
  const points: Point[] = [];
  const marks: string[] = [];
  for (const intervalMs of intervalsMs) {
    const logOptions = { ...PROFILES[profile], [option]: intervalMs };
    const server: NodeSetup = (node) => node.onInit(() => serveBroadcast(node, logOptions));
    const point = locateRun(await runOnce(server, BROADCAST.load));
    points.push(point);
    marks.push(drawDot(point, "accent"));
    marks.push(drawText({ x: point.x - 5, y: point.y + 20 }, intervalMs.toLocaleString("en"), "accent"));
    if (intervalMs !== PROFILES[profile][option]) continue;
    marks.push(drawRing(point, 8, "accent"));
    marks.push(
      drawText({ x: point.x + titleOffset.x, y: point.y + titleOffset.y }, title, "accent", "start"),
    );
  }
  return [drawLine(points, "accent"), ...marks];
}

function drawAxes(): string[] {
  const origin = locate(0, MIN_MESSAGES);
  const shapes = [
    drawLine([locate(0, MAX_MESSAGES), origin, locate(MAX_LATENCY_MS, MIN_MESSAGES)], "plain"),
    drawText({ x: 16, y: 26 }, "messages per operation, on a logarithmic scale", "plain", "start"),
    drawText({ x: 416, y: origin.y + 42 }, "maximum latency in ms", "plain"),
  ];
  for (const messages of [0.3, 1, 3, 10, 30, 100]) {
    shapes.push(
      drawText({ x: origin.x - 8, y: locate(0, messages).y + 4 }, String(messages), "muted", "end"),
    );
  }
  for (let ms = 0; ms < MAX_LATENCY_MS; ms += 500) {
    shapes.push(drawText({ x: locate(ms, 1).x, y: origin.y + 20 }, ms.toLocaleString("en"), "muted"));
  }
  return shapes;
}
