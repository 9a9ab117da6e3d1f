/** Converts a run into what the timeline draws: lanes, the messages between them, and operations. */
import {
  involvesClient,
  isVector,
  Keyword,
  type Nanoseconds,
  type Operation,
  type Run,
  STATE_ERROR_NAMES,
  senderOf,
} from "@gossip-glomers/trace";
import { bisector, max } from "d3-array";
import type { Partition } from "../../page-data.ts";
import { listMoments } from "./moments.ts";
import { overlaps, type Span } from "./span.ts";
import { foldIdleTime, isFolded, type TimeScale } from "./time-scale.ts";

export interface Tracks {
  /** The nodes, followed by the services that they use. */
  readonly lanes: readonly string[];
  /** The whole run. */
  readonly extent: TimeScale;
  /** Sorted by `sentAt`. Messages from or to clients appear as operations instead. */
  readonly messages: readonly MessageTrack[];
  readonly maxFlightTime: Nanoseconds;
  /** Sorted by `from`. */
  readonly operations: readonly OperationTrack[];
  /**
   * The times at which a fault, an operation or a message starts or ends, in ascending order. Repeated
   * messages are skipped.
   */
  readonly moments: readonly Nanoseconds[];
}

export interface MessageTrack {
  readonly id: number;
  readonly senderLane: number;
  readonly receiverLane: number;
  readonly sentAt: Nanoseconds;
  /** When it was delivered or dropped. */
  readonly endedAt: Nanoseconds;
  readonly isLost: boolean;
  /** Whether it was lost because its receiver, and not its sender, was down or cut off. */
  readonly isReceiverCutOff: boolean;
}

/** An operation, from its invocation to its completion. */
export interface OperationTrack extends Span {
  /** The index of its completion in the history. */
  readonly index: number;
  /** Null if the history does not say which node handled it. */
  readonly lane: number | null;
  /** Also true for an expected error, such as "key does not exist". */
  readonly isOk: boolean;
}

export function buildTracks(run: Run, nodes: readonly string[], partitions: readonly Partition[]): Tracks {
  const sends = [...run.messages.values()].filter((message) => !involvesClient(message));
  const lanes = [...new Set([...nodes, ...sends.flatMap(({ src, dest }) => [src, dest])])];
  const laneByName = new Map(lanes.map((name, lane) => [name, lane]));
  const end = run.events.at(-1)?.at ?? 0;
  // If a message was neither delivered nor dropped, draw it with the longest observed delay.
  const maxDelay = max(sends, ({ id, at }) => (run.deliveries.get(id) ?? at) - at) ?? 0;
  const messages = sends.map((message): MessageTrack => {
    const { id, at, dest } = message;
    const deliveredAt = run.deliveries.get(id);
    const drop = run.drops.get(id);
    return {
      id,
      senderLane: laneByName.get(senderOf(message)) ?? 0,
      receiverLane: laneByName.get(dest) ?? 0,
      sentAt: at,
      endedAt: deliveredAt ?? drop?.at ?? Math.min(at + maxDelay, end),
      // If the message was duplicated, one copy may have been dropped and the other delivered.
      isLost: drop !== undefined && deliveredAt === undefined,
      isReceiverCutOff: drop !== undefined && (drop.reason === "down" || isCutOff(dest, drop.at, partitions)),
    };
  });
  const operations = buildOperationTracks(run, laneByName);
  const moments = listMoments(run);
  return {
    lanes,
    extent: foldIdleTime({ from: 0, to: end }, moments),
    messages,
    maxFlightTime: max(messages, ({ sentAt, endedAt }) => endedAt - sentAt) ?? 0,
    operations,
    moments,
  };
}

function isCutOff(node: string, at: Nanoseconds, partitions: readonly Partition[]): boolean {
  return partitions.some(({ from, to, cutOff }) => from <= at && at <= to && cutOff.includes(node));
}

const bySendTime = bisector(({ sentAt }: MessageTrack) => sentAt);

/** Returns the messages that were in flight at some time during the span. */
export function findMessagesIn(
  { messages, maxFlightTime }: Tracks,
  { from, to }: Span,
): readonly MessageTrack[] {
  const start = bySendTime.left(messages, from - maxFlightTime);
  const end = bySendTime.left(messages, to);
  return messages.slice(start, end).filter(({ endedAt }) => endedAt >= from);
}

export function findUnfoldedMessages(tracks: Tracks, scale: TimeScale): readonly MessageTrack[] {
  return findMessagesIn(tracks, scale).filter((message) => !isFolded(scale, getFlight(message)));
}

export function findUnfoldedOperations({ operations }: Tracks, scale: TimeScale): readonly OperationTrack[] {
  return operations.filter((operation) => overlaps(operation, scale) && !isFolded(scale, operation));
}

/**
 * Returns the operations of the latency plot, and its scale. The scale fits only these, so that zooming away
 * from a timeout shows the other latencies in detail.
 */
export function findPlottedOperations(
  tracks: Tracks,
  span: Span,
): { readonly operations: readonly OperationTrack[]; readonly maxLatency: Nanoseconds } {
  const operations = tracks.operations.filter(({ from }) => from >= span.from && from <= span.to);
  return { operations, maxLatency: max(operations, ({ from, to }) => to - from) ?? 0 };
}

/**
 * Counts the messages hidden in a folded span of the timeline. If there are none, counts the hidden
 * operations instead.
 */
export function countRepeats({ messages, operations }: Tracks, fold: Span): number {
  const scale = { ...fold, folds: [fold] };
  const hiddenMessages = messages.filter((message) => isFolded(scale, getFlight(message)));
  if (hiddenMessages.length > 0) return hiddenMessages.length;
  return operations.filter((operation) => isFolded(scale, operation)).length;
}

function getFlight({ sentAt, endedAt }: MessageTrack): Span {
  return { from: sentAt, to: endedAt };
}

function buildOperationTracks(run: Run, laneByName: ReadonlyMap<string, number>): readonly OperationTrack[] {
  const invokedAt = new Map<Operation["process"], Nanoseconds>();
  const tracks: OperationTrack[] = [];
  for (const operation of run.history) {
    const { index, process, type, time, f } = operation;
    // Skip kafka client crashes, which send no request.
    if (process === "nemesis" || f === "crash") continue;
    if (type === "invoke") {
      invokedAt.set(process, time);
      continue;
    }
    const lane = laneByName.get(run.operationEvents.get(index)?.node ?? "") ?? null;
    const isOk = type === "ok" || isExpectedError(operation);
    tracks.push({ index, lane, from: invokedAt.get(process) ?? time, to: time, isOk });
  }
  return tracks.sort((a, b) => a.from - b.from);
}

function isExpectedError({ type, error }: Operation): boolean {
  const code = isVector(error) ? error[0] : undefined;
  return type === "fail" && code instanceof Keyword && STATE_ERROR_NAMES.has(code.name);
}
