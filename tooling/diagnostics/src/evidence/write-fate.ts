/**
 * Answers "where was this write lost?" for every workload.
 *
 * A write gets from one node to a read at another in three steps: it is sent, delivered and applied. So a
 * write that a read lacks has one of four fates:
 *
 *     never-sent    no message with it was addressed to the reader
 *     lost          the network dropped every such message
 *     late          the first one arrived after the read
 *     received      it arrived before the read, so the reader ignored it
 *
 * Each workload supplies the messages that carry the write, and how certain that is. "Received" requires a
 * certain carrier, and "never sent" a complete list of possible carriers. causes/lost-write.ts describes the
 * result.
 */
import { Journal, type Run, type SendEvent, senderOf, type TracePosition } from "@gossip-glomers/history";
import { listReactions } from "./handler-activity.ts";
import { listServiceCalls } from "./service-calls.ts";

/** The messages between nodes that carry a write. */
export interface Carriers {
  /** In the order of sending, lost ones included. */
  readonly messages: readonly SendEvent[];
  /** If false, the messages are only possible carriers. */
  readonly isCertain: boolean;
  /** Whether no other message can have brought the write to the reader. */
  readonly isComplete: boolean;
}

export interface TrackedWrite {
  /** The request that brought the write to the node which executed it, its *origin*. */
  readonly request: SendEvent;
  readonly carriers: Carriers;
}

/** The read that lacks the write. It took its snapshot between the two positions. */
interface Reader {
  readonly node: string;
  readonly start: TracePosition;
  readonly end: TracePosition;
}

export type Fate =
  | { readonly kind: "never-sent" }
  | {
      readonly kind: "lost";
      /** The last of the `attempts`. If the carriers are uncertain, the first, which is the likeliest. */
      readonly carrier: SendEvent;
      /** The carriers that one node sent to the reader before the reader replied. */
      readonly attempts: readonly SendEvent[];
      /** Whether no node sent the write to the reader afterwards. */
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
  const journal = Journal.of(run);
  const precedesRead = (message: SendEvent) => journal.arrivalPosition(message) < reader.start;
  if (request.dest === reader.node) {
    return precedesRead(request) ? { kind: "received", carrier: request } : undefined;
  }

  const toReader = listCandidates(run, write).filter(({ dest }) => dest === reader.node);
  const [firstDelivered] = toReader
    .filter(({ id }) => run.deliveries.has(id))
    .sort((a, b) => journal.arrivalPosition(a) - journal.arrivalPosition(b));
  if (firstDelivered !== undefined && precedesRead(firstDelivered)) {
    return carriers.isCertain ? { kind: "received", carrier: firstDelivered } : undefined;
  }

  const sentInTime = toReader.filter((message) => journal.sendPosition(message) < reader.end);
  const attempts = sentInTime.filter((message) => senderOf(message) === senderOf(sentInTime[0]));
  const lastAttempt = attempts.at(-1);
  const isLost = ({ id }: SendEvent) => run.drops.has(id) && !run.deliveries.has(id);
  if (lastAttempt !== undefined && sentInTime.every(isLost)) {
    const isFinal = carriers.isComplete && sentInTime.length === toReader.length;
    const carrier = carriers.isCertain ? lastAttempt : (attempts[0] ?? lastAttempt);
    return { kind: "lost", carrier, attempts, isFinal };
  }
  if (firstDelivered !== undefined) return { kind: "late", carrier: firstDelivered };

  // A service can pass a write on without any message between the nodes.
  const wasNeverSent = lastAttempt === undefined && carriers.isComplete && listServiceCalls(run).length === 0;
  return wasNeverSent ? { kind: "never-sent" } : undefined;
}

/** Whether the write may have travelled, but in no form that its workload recognises. */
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
