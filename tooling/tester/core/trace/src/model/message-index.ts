/**
 * An index of a run's messages by sender, by receiver and by the request that they answer. It needs no
 * knowledge of the protocol that the nodes speak.
 *
 * We order events by trace position, because many events share a timestamp, especially in virtual time. For
 * such events, only the position shows whether a message arrived before a reply was sent.
 */

import { countBefore } from "../collections/count-before.ts";
import { lazily } from "../collections/lazily.ts";
import type { Nanoseconds } from "../operation.ts";
import { type SendEvent, senderOf } from "../trace/events.ts";
import { isBetweenNodes, isService } from "./address.ts";
import { matchRepliesByCorrelationId } from "./correlation-ids.ts";
import { perRun } from "./per-run.ts";
import { bodyField, type Run } from "./run.ts";

/** An index into `run.events`. */
export type TracePosition = number;

/** One arrival of a message. A message that the network duplicated has two deliveries. */
export interface Delivery {
  readonly message: SendEvent;
  readonly position: TracePosition;
}

/** The messages on one link that share a msg_id. Ids can repeat when a node retries a request or restarts. */
interface IdGroup {
  /** The most recently delivered message, or the first one sent if none has arrived yet. */
  latest: SendEvent;
  /**
   * The delivered requests that still await a reply, with one entry per delivery. A linked list saves memory:
   * almost every request has its own group, and an array would reserve room for 17 items.
   */
  waiting: Stack<SendEvent>;
  lastReply: SendEvent | undefined;
}

type Stack<Item> = { readonly top: Item; readonly rest: Stack<Item> } | null;

/** Indexed by `src`, then by `dest`, and then by msg_id. */
type GroupsByLink = Map<string, Map<string, Map<number, IdGroup>>>;

export class MessageIndex {
  static readonly of: (run: Run) => MessageIndex = perRun((run) => new MessageIndex(run));

  readonly #run: Run;
  // Message ids count from 0, so these five are arrays indexed by id.
  readonly #sendPositions: TracePosition[] = [];
  readonly #arrivalPositions: TracePosition[] = [];
  readonly #requestByReplyId: (SendEvent | undefined)[] = [];
  /** A request that is delivered twice may get two replies. This holds the first. */
  readonly #replyByRequestId: (SendEvent | undefined)[] = [];
  /** The group of each message that has a numeric msg_id. */
  readonly #groups: (IdGroup | undefined)[] = [];
  readonly #bySender = new Map<string, SendEvent[]>();
  readonly #byReceiver = new Map<string, Delivery[]>();
  readonly #getBySrc = lazily(() => Map.groupBy([...this.#run.messages.values()], ({ src }) => src));
  readonly #getCorrelated = lazily(() => this.#correlate());

  private constructor(run: Run) {
    this.#run = run;
    const groupsByLink: GroupsByLink = new Map();
    run.events.forEach((event, position) => {
      if (event.kind === "send") this.#addSend(event, position, groupsByLink);
      else if (event.kind === "recv") this.#addDelivery(event.id, position);
    });
  }

  sendPosition({ id }: SendEvent): TracePosition {
    return this.#sendPositions[id] ?? 0;
  }

  /** The position of the first delivery, or Infinity if the message never arrived. */
  arrivalPosition({ id }: Pick<SendEvent, "id">): TracePosition {
    return this.#arrivalPositions[id] ?? Number.POSITIVE_INFINITY;
  }

  /** Returns Infinity for a position beyond the trace. */
  timeAt(position: TracePosition): Nanoseconds {
    return this.#run.events[position]?.at ?? Number.POSITIVE_INFINITY;
  }

  /** The position of the first event at or after a time. */
  positionAt(time: Nanoseconds): TracePosition {
    return countBefore(this.#run.events, ({ at }) => at, time);
  }

  /** In the order of arrival. */
  deliveriesTo(receiver: string): readonly Delivery[] {
    return this.#byReceiver.get(receiver) ?? [];
  }

  /** The deliveries between two positions, both inclusive. */
  deliveriesBetween(receiver: string, from: TracePosition, to: TracePosition): readonly Delivery[] {
    const deliveries = this.deliveriesTo(receiver);
    const countArrivedBefore = (limit: TracePosition) =>
      countBefore(deliveries, ({ position }) => position, limit);
    return deliveries.slice(countArrivedBefore(from), countArrivedBefore(to + 1));
  }

  /** In the order of sending, lost messages included. */
  sentBy(sender: string): readonly SendEvent[] {
    return this.#bySender.get(sender) ?? [];
  }

  /** The messages with this `src` field, even if another node actually sent them. */
  sentAs(src: string): readonly SendEvent[] {
    return this.#getBySrc().get(src) ?? [];
  }

  /** The messages sent between two positions, both inclusive. */
  sentBetween(sender: string, from: TracePosition, to: TracePosition): readonly SendEvent[] {
    const sent = this.sentBy(sender);
    const countSentBefore = (position: TracePosition) =>
      countBefore(sent, (message) => this.sendPosition(message), position);
    return sent.slice(countSentBefore(from), countSentBefore(to + 1));
  }

  /** The messages sent between two times, both inclusive. */
  sentDuring(sender: string, from: Nanoseconds, to: Nanoseconds): readonly SendEvent[] {
    return this.sentBetween(sender, this.positionAt(from), this.positionAt(to + 1) - 1);
  }

  sentOnLink(src: string, receiver: string): readonly SendEvent[] {
    return this.sentAs(src).filter(({ dest }) => dest === receiver);
  }

  /** Returns the first reply to a request. Matches by `in_reply_to`, or else by a custom correlation id. */
  replyTo(request: SendEvent): SendEvent | undefined {
    return this.#replyByRequestId[request.id] ?? this.#getCorrelated().replyByRequest.get(request);
  }

  /**
   * The request that a message answers, or undefined if the message is not a reply. Following these links
   * repeatedly cannot loop, because a request is always sent before its reply.
   */
  requestOf(reply: SendEvent): SendEvent | undefined {
    return this.#requestByReplyId[reply.id] ?? this.#getCorrelated().requestByReply.get(reply);
  }

  /**
   * Whether a message has an `in_reply_to`. Serializers may write an unset field as null, or as 0 in Go. So
   * we treat 0 as unset unless it matches a request's msg_id.
   */
  isReply(message: SendEvent): boolean {
    const inReplyTo = bodyField(message, "in_reply_to") ?? null;
    return inReplyTo === 0 ? this.#requestByReplyId[message.id] !== undefined : inReplyTo !== null;
  }

  /** Whether a message expects a reply: it has a numeric `msg_id` and is not itself a reply. */
  isRequest(message: SendEvent): boolean {
    return this.#groups[message.id] !== undefined && !this.isReply(message);
  }

  /**
   * Whether any reply cited the request's msg_id after the request arrived. If the id was reused, that reply
   * may belong to another request.
   */
  mayBeAnswered(request: SendEvent): boolean {
    const reply = this.#groups[request.id]?.lastReply;
    return reply !== undefined && this.sendPosition(reply) > this.arrivalPosition(request);
  }

  #addSend(message: SendEvent, position: TracePosition, groupsByLink: GroupsByLink): void {
    const { id, src, dest } = message;
    this.#sendPositions[id] = position;
    this.#bySender.getOrInsertComputed(senderOf(message), (): SendEvent[] => []).push(message);
    // Find the request before indexing this message. When a node replies to itself and reuses the msg_id, the
    // reply could otherwise match itself.
    this.#matchRequest(message, groupsByLink);
    const msgId = bodyField(message, "msg_id");
    if (typeof msgId !== "number") return;
    const groupsByDest = groupsByLink.getOrInsertComputed(src, () => new Map<string, Map<number, IdGroup>>());
    const groups = groupsByDest.getOrInsertComputed(dest, () => new Map<number, IdGroup>());
    this.#groups[id] = groups.getOrInsertComputed(msgId, () => ({
      latest: message,
      waiting: null,
      lastReply: undefined,
    }));
  }

  #matchRequest(message: SendEvent, groupsByLink: GroupsByLink): void {
    const { id, src, dest } = message;
    const inReplyTo = bodyField(message, "in_reply_to");
    // The receiver rejects a string `in_reply_to`, such as "7". Link such a reply to its request, but leave
    // the request unanswered.
    const isMistyped = typeof inReplyTo === "string" && inReplyTo !== "";
    const msgId = isMistyped ? Number(inReplyTo) : inReplyTo;
    const group = typeof msgId === "number" ? groupsByLink.get(dest)?.get(src)?.get(msgId) : undefined;
    const request = group?.waiting?.top ?? group?.latest ?? this.#findRequestWithoutId(message);
    if (group !== undefined) {
      group.lastReply = message;
      group.waiting = group.waiting?.rest ?? null;
    }
    this.#requestByReplyId[id] = request;
    if (request === undefined || isMistyped) return;
    this.#replyByRequestId[request.id] ??= message;
  }

  /**
   * Finds the request behind a service's reply, when that request had no msg_id. A service handles one
   * request at a time, so it must be answering the last request delivered.
   */
  #findRequestWithoutId({ src, dest }: SendEvent): SendEvent | undefined {
    if (!isService(src)) return undefined;
    const lastRequest = this.deliveriesTo(src).at(-1)?.message;
    if (lastRequest?.src !== dest) return undefined;
    const hasMsgId = (bodyField(lastRequest, "msg_id") ?? null) !== null;
    return hasMsgId ? undefined : lastRequest;
  }

  #addDelivery(id: number, position: TracePosition): void {
    const message = this.#run.messages.get(id);
    if (message === undefined) return;
    this.#arrivalPositions[id] ??= position;
    this.#byReceiver.getOrInsertComputed(message.dest, (): Delivery[] => []).push({ message, position });
    const group = this.#groups[id];
    if (group === undefined) return;
    group.latest = message;
    if (!this.isReply(message)) group.waiting = { top: message, rest: group.waiting };
  }

  /** Matches the replies that have no `in_reply_to`. See correlation-ids.ts. */
  #correlate() {
    // Exclude messages that got a normal reply, because they must be requests. Otherwise
    // `{"type":"cas","key":0}` would be mistaken for the reply to `{"type":"backup","key":0}`.
    const unmatched = [...this.#run.messages.values()].filter(
      (message) =>
        isBetweenNodes(message) && !this.isReply(message) && this.#replyByRequestId[message.id] === undefined,
    );
    const requestByReply = matchRepliesByCorrelationId(
      unmatched,
      (request, reply) => this.arrivalPosition(request) < this.sendPosition(reply),
    );
    const replyByRequest = new Map([...requestByReply].map(([reply, request]) => [request, reply]));
    return { requestByReply, replyByRequest };
  }
}
