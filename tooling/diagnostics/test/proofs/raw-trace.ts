/**
 * A trace as plain lists, for checks of what explanations claim. Nothing here is clever, and nothing is shared with what makes the
 * claims: whoever writes the test says which values a message tells, as he knows the nodes.
 */
import type { OperationEvent, SendEvent, TraceEvent } from "@gossip-glomers/history";

// biome-ignore lint/suspicious/noExplicitAny: whatever a program wrote.
export type Body = any;

export interface RawMessage {
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  /** Places in the trace; what never arrived is at infinity. */
  readonly sent: number;
  readonly arrived: number;
  /** Every time that it arrived: the network may deliver it twice. */
  readonly arrivals: readonly number[];
  readonly body: Body;
  /** The values that a client gives, or that a node tells another one. */
  readonly values: readonly number[];
}

export interface RawRead {
  readonly node: string;
  /** Places in the trace: when the request arrived, and when the answer went out. */
  readonly asked: number;
  readonly answered: number;
  readonly values: readonly unknown[];
}

/** The values that a message from one node to another tells. */
export type ValueDecoder = (message: SendEvent) => readonly number[];

export interface RawTrace {
  readonly events: readonly TraceEvent[];
  readonly messages: readonly RawMessage[];
  /** By node, in order. */
  readonly reads: readonly RawRead[];
  readonly nodes: readonly string[];
  /** The message of a claim, counted from its end if the place is below 0. */
  message(claim: { readonly messages?: readonly number[] }, place: number): RawMessage;
  /** All that was sent to somebody, lost or not. */
  to(node: string): readonly RawMessage[];
  replyTo(request: RawMessage): RawMessage | undefined;
  timeAt(place: number): number;
}

/** What is looked up once in a trace, as a hundred claims may ask for it. */
export function cachePerTrace<Found extends object>(
  find: (raw: RawTrace) => Found,
): (raw: RawTrace) => Found {
  const known = new WeakMap<RawTrace, Found>();
  return (raw) => {
    const found = known.get(raw) ?? find(raw);
    known.set(raw, found);
    return found;
  };
}

export const isClient = (name: string): boolean => name.startsWith("c");
export const isNode = (name: string): boolean => /^n\d+$/.test(name);

export function readRawTrace(events: readonly TraceEvent[], valuesIn: ValueDecoder): RawTrace {
  const arrivalsOf = new Map<number, number[]>();
  events.forEach((event, place) => {
    if (event.kind === "recv") arrivalsOf.set(event.id, [...(arrivalsOf.get(event.id) ?? []), place]);
  });
  const given = new Map<number | undefined, number>();
  for (const event of events)
    if (event.kind === "op" && /^(add|broadcast)$/.test(event.op.f) && typeof event.op.value === "number")
      given.set(event.request, event.op.value);
  const messages = events.flatMap((event, sent): readonly RawMessage[] => {
    if (event.kind !== "send") return [];
    const arrivals = arrivalsOf.get(event.id) ?? [];
    const arrived = arrivals[0] ?? Number.POSITIVE_INFINITY;
    const own = given.get(event.id);
    const values = isNode(event.src) && isNode(event.dest) ? valuesIn(event) : own === undefined ? [] : [own];
    return [{ ...event, body: unpacked(event.body), sent, arrived, arrivals, values }];
  });
  const byId = new Map(messages.map((message) => [message.id, message]));
  const to = new Map<string, RawMessage[]>(messages.map(({ dest }) => [dest, []]));
  for (const message of messages) to.get(message.dest)?.push(message);
  const replies = new Map<unknown, RawMessage[]>(messages.map(({ body }) => [body?.in_reply_to, []]));
  for (const message of messages) replies.get(message.body?.in_reply_to)?.push(message);
  const reads = events.flatMap((event): readonly RawRead[] => {
    if (event.kind !== "op" || event.op.type !== "ok" || event.op.f !== "read") return [];
    const [request, reply] = [byId.get(event.request ?? -1), byId.get(event.reply ?? -1)];
    const values = Array.isArray(event.op.value) ? event.op.value : [];
    if (event.node === undefined || request === undefined) return [];
    const answered = reply?.sent ?? events.indexOf(event);
    return [{ node: event.node, asked: request.arrived, answered, values }];
  });
  return {
    events,
    messages,
    reads,
    nodes: [...new Set(events.flatMap((event) => (event.kind === "op" ? (event.node ?? []) : [])))],
    message: ({ messages: ids = [] }, place) => {
      const found = byId.get(ids.at(place) ?? -1);
      if (found === undefined) throw new Error(`the claim has no message at ${place}`);
      return found;
    },
    replyTo: ({ src, dest, body }) =>
      body?.msg_id === undefined
        ? undefined
        : replies.get(body.msg_id)?.find((one) => one.dest === src && one.src === dest),
    to: (node) => to.get(node) ?? [],
    timeAt: (place) => events[place]?.at ?? Number.POSITIVE_INFINITY,
  };
}

/** Lists and objects that a service is given as text, as what they say. */
function unpacked(body: Body): Body {
  const isText = (part: unknown) => typeof part === "string" && /^[[{].*[\]}]$/s.test(part);
  const texts = ["value", "from", "to"].filter((name) => isText(body?.[name]));
  if (texts.length === 0) return body;
  return { ...body, ...Object.fromEntries(texts.map((name) => [name, JSON.parse(body[name])])) };
}

/** The last read of a node. */
export const lastRead = (raw: RawTrace, node: string): RawRead | undefined =>
  raw.reads.findLast((read) => read.node === node);

/** All that brought a node values before a place in the trace, in the order of arrival. */
export function carriersTo(raw: RawTrace, node: string, until: number): readonly RawMessage[] {
  return raw
    .to(node)
    .filter(({ arrived, values }) => arrived < until && values.length > 0)
    .sort((one, other) => one.arrived - other.arrived);
}

/** What a node told another one, lost or not. */
export const carriersFrom = (raw: RawTrace, from: string, to?: string): readonly RawMessage[] =>
  raw.messages.filter(
    ({ src, dest, values }) => src === from && isNode(dest) && dest === (to ?? dest) && values.length > 0,
  );

/** Whether a node had a value by then. */
export const hadValue = (raw: RawTrace, node: string, value: number, until: number): boolean =>
  raw.to(node).some(({ arrived, values }) => arrived < until && values.includes(value));

const texts = new WeakMap<object, string>();

export function toJson(part: unknown): string {
  const isObject = typeof part === "object" && part !== null;
  const printed =
    (isObject ? texts.get(part) : undefined) ??
    JSON.stringify(part, (_, item) => (typeof item === "bigint" ? String(item) : item)) ??
    "undefined";
  if (isObject) texts.set(part, printed);
  return printed;
}

/** Whether a number stands anywhere in a part of a message. */
export const containsNumber = (part: unknown, value: unknown): boolean =>
  new RegExp(`(^|[^\\d.-])${value}(?![\\d.])`).test(toJson(part));

/** Operations of clients that are over. */
export const listCompletions = (raw: RawTrace): readonly OperationEvent[] =>
  raw.events.flatMap((event) =>
    event.kind === "op" && event.op.type !== "invoke" && event.op.process !== "nemesis" ? event : [],
  );

/** Whether a sentence quotes the beginning of a line. */
export function isQuotationOf(quotation: string, line: string): boolean {
  const words = line.trim().split(/\s+/).join(" ");
  const bare = quotation.replace(/^"|"$/g, "").replace(/…$/, "");
  return [words, JSON.stringify(words).slice(1)].some((one) => one.startsWith(bare));
}
