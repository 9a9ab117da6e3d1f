/**
 * A partition that never heals, but moves to isolate each new leader.
 *
 * Between two ordinary partitions, a new leader has time to repair the damage from the first. Some bugs need
 * several consecutive leaders to be interrupted, as in Figure 8 of the Raft paper.
 */
import { type Nanoseconds, NEMESIS_OPERATIONS } from "@gossip-glomers/trace";
import { milliseconds } from "../vocabulary.ts";
import { type AimOptions, REACTION_NS } from "./aimed-faults.ts";
import { drawMinorityAround } from "./fault-targets.ts";
import { type TakeoverHeuristics, Traffic } from "./traffic.ts";
import type { NodeEvent } from "./triggers.ts";

/**
 * How long a new leader may run before it is isolated. The values range from no time, through a few round
 * trips, to enough time to serve requests.
 */
const GRACE_PERIODS_MS = [0, 0, 50, 50, 150, 400];

/**
 * Heuristics for detecting a new leader. Each run picks one at random. If we combined them, the earliest to
 * fire would always isolate a candidate before it became leader. `beginsMainType` is repeated to make it
 * likelier, because it marks the moment when a leader starts.
 */
const HEURISTICS: readonly (keyof TakeoverHeuristics)[] = [
  "becomesBusiest",
  "beginsNewType",
  "beginsMainType",
  "beginsMainType",
  "beginsMainType",
  "beginsMainType",
];

/** Keeps moving the partition to each new leader until `triggers` is cleared. */
export function moveCut({ triggers, nodes, interval, random }: AimOptions): void {
  const { start, stop } = NEMESIS_OPERATIONS.partition;
  const traffic = new Traffic(nodes);
  const heuristic = random.split("sign").choice(HEURISTICS);
  let cutOff: readonly string[] = [];
  /** The time of the partition's latest move. During a grace period, the move is still in the future. */
  let movedAt: Nanoseconds | undefined;

  function moveTo({ node, at }: NodeEvent): void {
    const delay = REACTION_NS + milliseconds(random.choice(GRACE_PERIODS_MS));
    const { minority, grudge } = drawMinorityAround(node, nodes, random);
    if (cutOff.length > 0) triggers.interjectAfter(delay, { f: stop, value: null });
    triggers.interjectAfter(delay, { f: start, value: grudge });
    cutOff = minority;
    movedAt = at + delay;
  }

  function watchSend(event: NodeEvent): void {
    const { node, at, kind } = event;
    const takesOver = traffic.recordSend(node, kind.type)[heuristic];
    movedAt ??= at;
    if (at <= movedAt || cutOff.includes(node)) return;

    // During the first interval, only observe normal traffic. After that, move the partition when a new
    // leader appears, or when a whole interval passes without one.
    const isOverdue = at - movedAt >= interval && traffic.isMainType(kind.type);
    if (isOverdue || (takesOver && cutOff.length > 0)) moveTo(event);
  }

  triggers.arm({ when: "after", event: "send", type: null }, (event) => {
    if (nodes.some((node) => node === event.dest && node !== event.node)) watchSend(event);
    return false;
  });
}
