/**
 * Infers which messages a partition dropped in a Maelstrom run. The journal shows only that they never
 * arrived.
 *
 * Maelstrom loses messages only to partitions. It checks for a partition when it takes a message from the
 * receiver's queue, possibly long after the send. So an undelivered message has two possible explanations:
 *
 * - A partition dropped it. That partition was active at the send, or began later.
 * - It is still queued, because the run ended or the receiver stopped reading.
 */
import {
  type DropEvent,
  type Fault,
  listFaults,
  type Nanoseconds,
  type Operation,
  runOfHistory,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";

/** @param sent - in the order of sending, with times on the history's clock */
export function inferDrops(
  history: readonly Operation[],
  sent: readonly SendEvent[],
  receivedIds: ReadonlySet<number>,
): readonly DropEvent[] {
  const faults = listFaults(runOfHistory(history));
  if (faults.length === 0) return [];
  const queues = [...Map.groupBy(sent, ({ dest }) => dest).values()];
  return queues.flatMap((queue) => inferDropsInQueue(queue, faults, receivedIds));
}

/**
 * Omits drops so close to the end of the run that the message may still have been queued. The margin is the
 * longest transit time of any delivered message.
 */
export function omitPossiblyQueued(
  drops: readonly DropEvent[],
  events: readonly TraceEvent[],
): readonly DropEvent[] {
  if (drops.length === 0) return drops;
  const sendTimes = new Map<number, Nanoseconds>();
  let longestTransit = 0;
  let end = 0;
  for (const event of events) {
    end = Math.max(end, event.at);
    if (event.kind === "send") sendTimes.set(event.id, event.at);
    if (event.kind !== "recv") continue;
    longestTransit = Math.max(longestTransit, event.at - (sendTimes.get(event.id) ?? event.at));
    sendTimes.delete(event.id);
  }
  return drops.filter(({ at }) => at + longestTransit < end);
}

function inferDropsInQueue(
  queue: readonly SendEvent[],
  faults: readonly Fault[],
  receivedIds: ReadonlySet<number>,
): readonly DropEvent[] {
  const lastReceivedIndex = queue.findLastIndex(({ id }) => receivedIds.has(id));
  const drainedUntil = queue[lastReceivedIndex]?.at ?? 0;
  const drops: DropEvent[] = [];
  for (const [index, message] of queue.entries()) {
    const { id, at } = message;
    if (receivedIds.has(id)) continue;
    const partition = faults.find((fault) => at <= fault.to && cutsLink(fault, message));
    // The nemesis cuts each link at some time between its invocation and its completion.
    const earliestCutAt = partition?.startedBy?.invokedAt ?? Number.POSITIVE_INFINITY;
    // A partition can also drop a message that was sent earlier. This requires that the receiver was still
    // reading its queue when the partition began.
    if (partition !== undefined && earliestCutAt <= Math.max(at, drainedUntil)) {
      drops.push({ kind: "drop", at: Math.max(at, partition.from), id, reason: "partition" });
    } else if (index > lastReceivedIndex) {
      // The receiver stopped reading here. All later messages stayed in the queue, so no partition dropped
      // them.
      break;
    }
  }
  return drops;
}

function cutsLink(fault: Fault, { src, dest }: SendEvent): boolean {
  return fault.kind === "partition" && fault.grudge.get(dest)?.has(src) === true;
}
