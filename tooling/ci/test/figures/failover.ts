/** Draws broadcast's failover as four snapshots of one scripted run. Every arrow and time comes from that run. */
import { server } from "@gossip-glomers/broadcast";
import type { SimulatedMessage } from "@gossip-glomers/cli/simulate";
import { listAtPath, listServerMessages, readPath, runOnce } from "./run.ts";
import { drawArrow, drawLine, drawPicture, drawRing, drawText, type Point, WIDTH_PX } from "./svg.ts";

interface Snapshot {
  readonly caption: readonly string[];
  readonly messages: readonly SimulatedMessage[];
  /** The nodes that act as hubs on the side without n0. */
  readonly hubs: readonly string[];
}

const SCRIPT = ["1-8s cut n0", "2s n3 broadcast 7", "4.4s n2 read", "7.2s n3 broadcast 8"];

const PANEL_WIDTH_PX = WIDTH_PX / 4;
const NODE_RADIUS_PX = 17;
const CUT_Y = 116;

/** Relative to the middle of a panel's top edge. No two arrows of a snapshot cross. */
const PLACES: Readonly<Record<string, Point>> = {
  n0: { x: 0, y: 78 },
  n1: { x: -58, y: 176 },
  n2: { x: 58, y: 176 },
  n3: { x: 0, y: 256 },
};

export async function drawFailover(): Promise<string> {
  const run = await runOnce(server, { workload: "broadcast", nodes: 4, latency: 100, script: SCRIPT });
  const origin = run.operations.find(({ f }) => f === "broadcast")?.startedAt ?? 0;
  const messages = listServerMessages(run).filter(({ sentAt }) => sentAt >= origin);

  /** Lists the messages of the first moment in which `src` sends to `count` nodes. */
  function listFirstSent(src: string, count: number): SimulatedMessage[] {
    const sent = messages.filter((message) => message.src === src);
    for (const first of sent) {
      const simultaneous = sent.filter(({ sentAt }) => sentAt === first.sentAt);
      if (simultaneous.length === count) return simultaneous;
    }
    throw new Error(`${src} has never sent to ${count} nodes at once`);
  }

  const snapshots: Snapshot[] = [
    {
      caption: ["n3 sends 7 to its hub,", "which is cut off."],
      messages: listFirstSent("n3", 1),
      hubs: [],
    },
    {
      caption: ["Rule 1: n3 becomes a hub,", "and sends 7 to everyone."],
      messages: listFirstSent("n3", 3),
      hubs: ["n3"],
    },
    {
      caption: ["n1 and n2 give up on n0 too.", "Rule 2: all follow n1."],
      messages: [...listFirstSent("n1", 3), ...listFirstSent("n2", 3)],
      hubs: ["n1", "n2", "n3"],
    },
    {
      caption: ["8 goes through n1,", "without a timeout."],
      messages: messages.filter((message) => isWithinSide(message) && listValues(message).includes(8)),
      hubs: ["n1"],
    },
  ];
  const legend = "A blue node is a hub. Blue messages carry a value, and ✕ marks a loss at the partition.";
  return drawPicture("The hub's failover", 340, [
    drawText({ x: 16, y: 22 }, legend, "muted", "start"),
    ...snapshots.flatMap((snapshot, index) => drawSnapshot(snapshot, index, origin)),
  ]);
}

function isWithinSide({ src, dest }: SimulatedMessage): boolean {
  return src !== "n0" && dest !== "n0";
}

function listValues({ body }: SimulatedMessage): unknown[] {
  return listAtPath(body, "entries").map((entry) => readPath(entry, 2));
}

function drawSnapshot({ caption, messages, hubs }: Snapshot, index: number, origin: number): string[] {
  const x = (index + 0.5) * PANEL_WIDTH_PX;
  const locate = (id: string): Point => ({ x: x + (PLACES[id]?.x ?? 0), y: PLACES[id]?.y ?? 0 });
  const seconds = ((messages[0]?.sentAt ?? Number.NaN) - origin) / 1_000;
  const cut = [-84, 84].map((offset) => ({ x: x + offset, y: CUT_Y }));

  const shapes = [drawText({ x, y: 50 }, `${index + 1}. At ${seconds.toFixed(1)} s`, "plain")];
  shapes.push(drawLine(cut, "wrong", "dashed"));
  for (const id of Object.keys(PLACES)) {
    const tone = id === "n0" || hubs.includes(id) ? "accent" : "plain";
    shapes.push(
      drawRing(locate(id), NODE_RADIUS_PX, tone),
      drawText({ ...locate(id), y: locate(id).y + 4 }, id, tone),
    );
  }
  for (const message of messages)
    shapes.push(...drawMessage(message, locate(message.src), locate(message.dest)));
  for (const [row, line] of caption.entries()) shapes.push(drawText({ x, y: 304 + 18 * row }, line, "plain"));
  return shapes;
}

function drawMessage(message: SimulatedMessage, sender: Point, receiver: Point): string[] {
  const lengthPx = Math.hypot(receiver.x - sender.x, receiver.y - sender.y);
  const moveAlong = (px: number): Point => ({
    x: sender.x + ((receiver.x - sender.x) * px) / lengthPx,
    y: sender.y + ((receiver.y - sender.y) * px) / lengthPx,
  });
  const marginPx = NODE_RADIUS_PX + 4;
  const tone = listValues(message).length > 0 ? "accent" : "muted";
  if (message.receivedAt !== null)
    return [drawArrow(moveAlong(marginPx), moveAlong(lengthPx - marginPx), tone)];

  const end = moveAlong((lengthPx * (CUT_Y - sender.y)) / (receiver.y - sender.y));
  return [drawLine([moveAlong(marginPx), end], tone), drawText({ x: end.x, y: end.y + 5 }, "✕", "wrong")];
}
