/** What clients did with logs, and what nodes told each other of them, read off the raw trace without a second thought. */
import type { SendEvent, TraceEvent } from "@gossip-glomers/history";
import { type Body, isClient, isNode, type RawMessage, type RawTrace } from "./raw-trace.ts";
import { pair } from "./transaction-messages.ts";

const pairs = (list: Body): readonly unknown[] =>
  [list ?? []].flat().map((one) => (Array.isArray(one) ? one[1] : one));

/** Which messages of logs a node tells another one: whoever reads the recorded nodes and the learners' knows their fields. */
export function entriesIn(events: readonly TraceEvent[]): (message: SendEvent) => readonly number[] {
  const asked = new Map<string, Body>();
  const told = new Map<number, readonly number[]>();
  for (const event of events) {
    if (event.kind !== "send" || !isNode(event.src) || !isNode(event.dest)) continue;
    const body: Body = Object(event.body);
    if (body.msg_id !== undefined) asked.set(`${event.src} ${event.dest} ${body.msg_id}`, body);
    const key = body.key ?? body.k ?? asked.get(`${event.dest} ${event.src} ${body.in_reply_to}`)?.key;
    const logs = Object.entries<Body>({ ...body.msgs, ...body.logs });
    told.set(event.id, [
      ...[body.msg, body.m].flatMap((value) => (value === undefined ? [] : pair(key, value))),
      ...pairs(body.log ?? body.list).map((value) => pair(key, value)),
      ...logs.flatMap(([log, list]) => pairs(list).map((value) => pair(log, value))),
    ]);
  }
  return ({ id }) => told.get(id) ?? [];
}

export interface RawSend {
  readonly key: string;
  readonly value: string;
  readonly offset: number | undefined;
  readonly request: RawMessage;
  readonly reply: RawMessage | undefined;
}

export interface RawPoll {
  readonly key: string;
  readonly from: number;
  readonly shown: readonly (readonly [offset: number, value: unknown])[];
  readonly request: RawMessage;
  readonly reply: RawMessage;
}

export interface RawLogs {
  readonly sends: readonly RawSend[];
  readonly polls: readonly RawPoll[];
  readonly commits: readonly RawMessage[];
}

const known = new WeakMap<RawTrace, RawLogs>();

export function logsOf(raw: RawTrace): RawLogs {
  const before = known.get(raw);
  if (before !== undefined) return before;
  const replies = new Map(
    raw.messages
      .filter(({ dest }) => isClient(dest))
      .map((one) => [`${one.dest} ${one.body.in_reply_to}`, one]),
  );
  const asked = raw.messages.filter(({ src }) => isClient(src));
  const replyTo = ({ src, body }: RawMessage) => replies.get(`${src} ${body.msg_id}`);
  const logs = {
    sends: asked
      .filter(({ body }) => body.type === "send")
      .map((request) => {
        const reply = replyTo(request);
        return {
          key: request.body.key,
          value: String(request.body.msg),
          offset: reply?.body.offset,
          request,
          reply,
        };
      }),
    polls: asked.flatMap((request) => {
      const reply = replyTo(request);
      if (request.body.type !== "poll" || reply?.body.type !== "poll_ok") return [];
      return Object.entries<Body>(request.body.offsets).map(([key, from]) => ({
        ...{ key, from, request, reply },
        shown: reply.body.msgs[key] ?? [],
      }));
    }),
    commits: asked.filter(({ body }) => body.type === "commit_offsets"),
  };
  known.set(raw, logs);
  return logs;
}
