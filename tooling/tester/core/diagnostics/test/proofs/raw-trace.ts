/**
 * A trace as plain lists, for the proofs.
 *
 * This file deliberately shares no code with `src/evidence`, so that a bug there cannot also hide in a proof.
 * It infers nothing: the test says which values a message carries (see value-decoders.ts).
 *
 * A *position* is an index into the trace's events. It orders events that happen at the same time.
 */
import type { Nanoseconds, OperationEvent, SendEvent, TraceEvent } from "@gossip-glomers/trace";

// biome-ignore lint/suspicious/noExplicitAny: a node may send any JSON, and proofs read it naively.
export type Body = any;

/** The position of something that never happened. It compares as later than everything that did. */
export const NEVER: number = Number.POSITIVE_INFINITY;

export interface RawMessage {
  readonly id: number;
  readonly src: string;
  /** The node that wrote the message, if that is not `src`. */
  readonly writer?: string;
  readonly dest: string;
  /** The position of the send event. */
  readonly sendPosition: number;
  /** The position of the first delivery, or `NEVER`. */
  readonly arrivalPosition: number;
  /** The positions of all deliveries. The network may duplicate a message. */
  readonly arrivalPositions: readonly number[];
  readonly body: Body;
  /** The value that a client writes, or the values that one node passes to another. */
  readonly values: readonly number[];
}

/** A successful read of a set. */
export interface RawRead {
  readonly node: string;
  /** The position at which the request arrived. */
  readonly requestPosition: number;
  /** The position at which the reply was sent. */
  readonly replyPosition: number;
  readonly values: readonly unknown[];
}

/** Returns the values that a message between two nodes carries. */
export type ValueDecoder = (message: SendEvent) => readonly number[];

export interface RawTrace {
  readonly events: readonly TraceEvent[];
  /** In the order of sending. */
  readonly messages: readonly RawMessage[];
  /** In the order of completion. */
  readonly reads: readonly RawRead[];
  /** The nodes to which clients sent requests. */
  readonly nodes: readonly string[];
  /** All messages to an address, lost ones included. */
  to(address: string): readonly RawMessage[];
  /** All messages with this `in_reply_to`. */
  naming(msgId: unknown): readonly RawMessage[];
  replyTo(request: RawMessage): RawMessage | undefined;
  /** The time of `NEVER` is infinite. */
  timeAt(position: number): Nanoseconds;
}

export function readRawTrace(events: readonly TraceEvent[], decodeValues: ValueDecoder): RawTrace {
  const messages = listMessages(events, decodeValues);
  const byId = new Map(messages.map((message) => [message.id, message]));
  const byDest = groupMessages(messages, ({ dest }) => dest);
  const byInReplyTo = groupMessages(messages, ({ body }) => body?.in_reply_to);
  return {
    events,
    messages,
    reads: listReads(events, byId),
    nodes: [...new Set(events.flatMap((event) => (event.kind === "op" ? (event.node ?? []) : [])))],
    to: (address) => byDest.get(address) ?? [],
    naming: (msgId) => byInReplyTo.get(msgId) ?? [],
    replyTo({ src, dest, body, arrivalPosition }) {
      if (dest.endsWith("-kv") && (body?.msg_id ?? null) === null)
        return byDest.get(src)?.find((reply) => reply.src === dest && reply.sendPosition > arrivalPosition);
      if ((body?.msg_id ?? null) === null) return undefined;
      return byInReplyTo.get(body.msg_id)?.find((reply) => isOnLink(reply, dest, src));
    },
    timeAt: (position) => events[position]?.at ?? Number.POSITIVE_INFINITY,
  };
}

function listMessages(events: readonly TraceEvent[], decodeValues: ValueDecoder): RawMessage[] {
  const arrivalsById = new Map<number, number[]>();
  const writtenByRequest = new Map<number | undefined, number[]>();
  for (const [position, event] of events.entries()) {
    if (event.kind === "recv") arrivalsById.set(event.id, [...(arrivalsById.get(event.id) ?? []), position]);
    if (event.kind === "op" && /^(add|broadcast)$/.test(event.op.f) && typeof event.op.value === "number")
      writtenByRequest.set(event.request, [event.op.value]);
  }

  const messages: RawMessage[] = [];
  for (const [sendPosition, event] of events.entries()) {
    if (event.kind !== "send") continue;
    const arrivalPositions = arrivalsById.get(event.id) ?? [];
    const isBetweenNodes = isNode(event.src) && isNode(event.dest);
    messages.push({
      ...event,
      body: parseEmbeddedJson(event.body),
      sendPosition,
      arrivalPosition: arrivalPositions[0] ?? NEVER,
      arrivalPositions,
      values: isBetweenNodes ? decodeValues(event) : (writtenByRequest.get(event.id) ?? []),
    });
  }
  return messages;
}

function listReads(events: readonly TraceEvent[], byId: ReadonlyMap<number, RawMessage>): RawRead[] {
  const findMessage = (id: number | undefined) => (id === undefined ? undefined : byId.get(id));
  const reads: RawRead[] = [];
  for (const [position, event] of events.entries()) {
    if (event.kind !== "op" || event.op.type !== "ok" || event.op.f !== "read") continue;
    const request = findMessage(event.request);
    if (event.node === undefined || request === undefined) continue;
    reads.push({
      node: event.node,
      requestPosition: request.arrivalPosition,
      replyPosition: findMessage(event.reply)?.sendPosition ?? position,
      values: Array.isArray(event.op.value) ? event.op.value : [],
    });
  }
  return reads;
}

function groupMessages<Key>(messages: readonly RawMessage[], getKey: (message: RawMessage) => Key) {
  const groups = new Map<Key, RawMessage[]>(messages.map((message) => [getKey(message), []]));
  for (const message of messages) groups.get(getKey(message))?.push(message);
  return groups;
}

/** Nodes often store a list or an object at a service as a string of JSON. */
function parseEmbeddedJson(body: Body): Body {
  let parsed = body;
  for (const field of ["value", "from", "to"]) {
    const text = body?.[field];
    if (typeof text === "string" && /^[[{].*[\]}]$/s.test(text))
      parsed = { ...parsed, [field]: JSON.parse(text) };
  }
  return parsed;
}

/** Caches a function of the trace, because a hundred facts may need the same result. */
export function cachePerTrace<Result extends object>(
  compute: (raw: RawTrace) => Result,
): (raw: RawTrace) => Result {
  const cache = new WeakMap<RawTrace, Result>();
  return (raw) => {
    const result = cache.get(raw) ?? compute(raw);
    cache.set(raw, result);
    return result;
  };
}

export function isClient(address: string): boolean {
  return address.startsWith("c");
}

export function isNode(address: string): boolean {
  return /^n\d+$/.test(address);
}

export function isOnLink(message: Pick<RawMessage, "src" | "dest">, src: string, dest: string): boolean {
  return message.src === src && message.dest === dest;
}

/** Facts and steps represent a missing message type as the empty string. */
export function hasType({ body }: RawMessage, type: string): boolean {
  return (body.type ?? "") === type;
}

export function wasDelivered({ arrivalPositions }: RawMessage): boolean {
  return arrivalPositions.length > 0;
}

export function lastRead(raw: RawTrace, node: string): RawRead | undefined {
  return raw.reads.findLast((read) => read.node === node);
}

/** The messages that delivered values to a node, in the order of arrival. */
export function carriersTo(raw: RawTrace, node: string): readonly RawMessage[] {
  return raw
    .to(node)
    .filter((message) => wasDelivered(message) && message.values.length > 0)
    .sort((a, b) => a.arrivalPosition - b.arrivalPosition);
}

/** Whether a value had been delivered to a node before a position. */
export function hadValue(raw: RawTrace, node: string, value: number, until: number): boolean {
  return raw
    .to(node)
    .some(({ arrivalPosition, values }) => arrivalPosition < until && values.includes(value));
}

/** The events that complete clients' operations. */
export function listCompletions(raw: RawTrace): readonly OperationEvent[] {
  return raw.events.flatMap((event) =>
    event.kind === "op" && event.op.type !== "invoke" && event.op.process !== "nemesis" ? event : [],
  );
}

const jsonCache = new WeakMap<object, string>();

/** Like `JSON.stringify`, but also accepts bigints and undefined. */
export function toJson(value: unknown): string {
  const print = () =>
    JSON.stringify(value, (_, part) => (typeof part === "bigint" ? String(part) : part)) ?? "undefined";
  if (typeof value !== "object" || value === null) return print();
  const json = jsonCache.get(value) ?? print();
  jsonCache.set(value, json);
  return json;
}

/** Whether a number occurs anywhere in a part of a message, and not merely as digits of another number. */
export function containsNumber(part: unknown, number: unknown): boolean {
  return new RegExp(`(^|[^\\d.-])${number}(?![\\d.])`).test(toJson(part));
}
