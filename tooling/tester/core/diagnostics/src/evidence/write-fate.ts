/**
 * Answers "where was this write lost?" for every workload.
 *
 * A write gets from one node to a read at another in three steps: it is sent, delivered and applied. So a
 * write that a read lacks has one of four fates:
 *
 *     never-sent    no message with it was addressed to the reader
 *     lost          the network dropped every such message
 *     late          the first one arrived after the reader had replied
 *     received      it arrived before the read, so the reader ignored it
 *
 * A *carrier* is a message that contains the write. Each workload lists the carriers, and says how reliable
 * its list is. We report `received` only for a definite carrier, and `never-sent` only if the list is
 * complete. causes/lost-write.ts describes the result.
 */
import {
  listReactions,
  MessageIndex,
  type Run,
  type SendEvent,
  senderOf,
  type TracePosition,
} from "@gossip-glomers/trace";
import { listServiceCalls } from "./service-calls.ts";

/** The messages between nodes that carry a write. */
export interface Carriers {
  /** In the order of sending, lost ones included. */
  readonly messages: readonly SendEvent[];
  /** True if the messages definitely contain the write, and false if they only might. */
  readonly isCertain: boolean;
  /** Whether `messages` includes every message that could have brought the write to the reader. */
  readonly isComplete: boolean;
}

export interface TrackedWrite {
  /** The write request. Its receiver executed the write, and is called the write's *origin*. */
  readonly request: SendEvent;
  readonly carriers: Carriers;
}

/** The read that missed the write. It observed the node's state at some point between `start` and `end`. */
interface Reader {
  readonly node: string;
  readonly start: TracePosition;
  readonly end: TracePosition;
}

export type Fate =
  | { readonly kind: "never-sent" }
  | {
      readonly kind: "lost";
      /**
       * The last of `attempts` if `Carriers.isCertain` is true. Otherwise the first attempt, because it is
       * the most likely to contain the write.
       */
      readonly carrier: SendEvent;
      /**
       * The lost messages from one sender to the reader. Includes only messages sent before the reader
       * replied.
       */
      readonly attempts: readonly SendEvent[];
      /** True if the write was never sent to the reader again. */
      readonly isFinal: boolean;
    }
  | { readonly kind: "late"; readonly carrier: SendEvent }
  /**
   * The write reached the reading node before the read. If that node executed the write itself, `carrier` is
   * the write request.
   */
  | { readonly kind: "received"; readonly carrier: SendEvent };

/** Determines why the read missed the write. Returns undefined if the trace is inconclusive. */
export function classifyWrite(run: Run, write: TrackedWrite, reader: Reader): Fate | undefined {
  const { request, carriers } = write;
  const messageIndex = MessageIndex.of(run);
  const precedesRead = (message: SendEvent) => messageIndex.arrivalPosition(message) < reader.start;
  if (request.dest === reader.node) {
    return precedesRead(request) ? { kind: "received", carrier: request } : undefined;
  }

  const toReader = listCandidates(run, write).filter(({ dest }) => dest === reader.node);
  const [firstDelivered] = toReader
    .filter(({ id }) => run.deliveries.has(id))
    .sort((a, b) => messageIndex.arrivalPosition(a) - messageIndex.arrivalPosition(b));
  if (firstDelivered !== undefined && precedesRead(firstDelivered)) {
    return carriers.isCertain ? { kind: "received", carrier: firstDelivered } : undefined;
  }

  const sentInTime = toReader.filter((message) => messageIndex.sendPosition(message) < reader.end);
  const attempts = sentInTime.filter((message) => senderOf(message) === senderOf(sentInTime[0]));
  const lastAttempt = attempts.at(-1);
  const isLost = ({ id }: SendEvent) => run.drops.has(id) && !run.deliveries.has(id);
  if (lastAttempt !== undefined && sentInTime.every(isLost)) {
    const isFinal = carriers.isComplete && sentInTime.length === toReader.length;
    const carrier = carriers.isCertain ? lastAttempt : (attempts[0] ?? lastAttempt);
    return { kind: "lost", carrier, attempts, isFinal };
  }
  if (firstDelivered !== undefined) {
    // A node may wait for a peer, a service or a timer during a read. So a message that arrives between the
    // request and the reply may have been in time, and the trace cannot tell.
    const isLate = messageIndex.arrivalPosition(firstDelivered) > reader.end;
    return isLate ? { kind: "late", carrier: firstDelivered } : undefined;
  }

  // A service can pass a write on without any message between the nodes.
  const wasNeverSent = lastAttempt === undefined && carriers.isComplete && listServiceCalls(run).length === 0;
  return wasNeverSent ? { kind: "never-sent" } : undefined;
}

/**
 * Whether we found no carrier, but the nodes may have sent the write in a format that we cannot recognise.
 */
export function isUnreadable({ messages, isComplete }: Carriers): boolean {
  return messages.length === 0 && !isComplete;
}

/**
 * Lists the messages that may carry the write. If payloads are encoded or compressed, the best guess is
 * whatever the node sent right after it received the write.
 */
function listCandidates(run: Run, { request, carriers }: TrackedWrite): readonly SendEvent[] {
  const messages = isUnreadable(carriers) ? listReactions(run, request) : carriers.messages;
  return messages.filter((message) => senderOf(message) !== message.dest);
}
