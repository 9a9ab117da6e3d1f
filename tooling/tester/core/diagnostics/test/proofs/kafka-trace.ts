/** The sends and polls of a raw trace, for the proofs about Kafka-style logs. */
import { readEdn, type TraceEvent } from "@gossip-glomers/trace";
import type { RecordParams } from "../../src/wording/phrases/kafka.ts";
import {
  type Body,
  cachePerTrace,
  isClient,
  isNode,
  type RawMessage,
  type RawTrace,
  type ValueDecoder,
} from "./raw-trace.ts";
import { pair } from "./transaction-messages.ts";

export interface RawSend {
  readonly key: string;
  readonly value: string;
  /** Undefined unless the send was acknowledged. */
  readonly offset: number | undefined;
  readonly request: RawMessage;
  readonly reply: RawMessage | undefined;
}

interface RawRecord {
  readonly offset: number;
  readonly value: string;
}

/** One key's part of an acknowledged poll. */
export interface RawPoll {
  readonly key: string;
  readonly fromOffset: number;
  readonly records: readonly RawRecord[];
  readonly request: RawMessage;
  readonly reply: RawMessage;
}

const indexClientTraffic = cachePerTrace((raw) => {
  // Ignore a reply's sender when matching it, because any node may answer the request.
  const replies = new Map<string, RawMessage>();
  for (const message of raw.messages) {
    if (isClient(message.dest)) replies.set(`${message.dest} ${message.body.in_reply_to}`, message);
  }

  const sends: RawSend[] = [];
  const polls: RawPoll[] = [];
  for (const request of raw.messages.filter(({ src }) => isClient(src))) {
    const { body } = request;
    const reply = replies.get(`${request.src} ${body.msg_id}`);
    if (body.type === "send")
      sends.push({
        key: body.key,
        value: printRawValue(body.msg),
        offset: reply?.body.offset,
        request,
        reply,
      });
    if (body.type !== "poll" || reply?.body.type !== "poll_ok") continue;
    for (const [key, fromOffset] of Object.entries<number>(body.offsets)) {
      const pairs: readonly Body[] = reply.body.msgs[key] ?? [];
      const records = pairs.map((entry) => ({ offset: entry[0], value: printRawValue(entry[1]) }));
      polls.push({ key, fromOffset, records, request, reply });
    }
  }
  return { sends, polls };
});

/** Lists the sends of one key, or of all. */
export function listSends(raw: RawTrace, key?: string): readonly RawSend[] {
  return indexClientTraffic(raw).sends.filter((send) => key === undefined || send.key === key);
}

/** Lists the polls of one key, or of all. */
export function listPolls(raw: RawTrace, key?: string): readonly RawPoll[] {
  return indexClientTraffic(raw).polls.filter((poll) => key === undefined || poll.key === key);
}

/** Keeps the string "15" apart from the number 15. */
function printRawValue(value: unknown): string {
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}

/** Formats a fact's value for comparison with `RawSend` and `RawRecord`. */
function printValue(value: RecordParams["value"]): string {
  return typeof value === "object" ? printRawValue(readEdn(value.edn)) : value;
}

export function findSend(raw: RawTrace, { key, value }: RecordParams): RawSend | undefined {
  return listSends(raw, key).find((send) => send.value === printValue(value));
}

/** The offsets at which some polls returned a value. */
function listPolledOffsets(polls: readonly RawPoll[], value: RecordParams["value"]): readonly number[] {
  const records = polls.flatMap((poll) => poll.records);
  return records.filter((record) => record.value === printValue(value)).map(({ offset }) => offset);
}

export function returnsValue(poll: RawPoll, value: RecordParams["value"]): boolean {
  return listPolledOffsets([poll], value).length > 0;
}

/** Returns a decoder of the records in messages between nodes. It knows the field names of our test nodes. */
export function createRecordDecoder(events: readonly TraceEvent[]): ValueDecoder {
  const requests = new Map<string, Body>();
  const recordsByMessageId = new Map<number, readonly number[]>();
  for (const event of events) {
    if (event.kind !== "send" || !isNode(event.src) || !isNode(event.dest)) continue;
    const body: Body = Object(event.body);
    if (body.msg_id !== undefined) requests.set(`${event.src} ${event.dest} ${body.msg_id}`, body);
    const request = requests.get(`${event.dest} ${event.src} ${body.in_reply_to}`);
    recordsByMessageId.set(event.id, decodeRecords(body, body.key ?? body.k ?? request?.key));
  }
  return ({ id }) => recordsByMessageId.get(id) ?? [];
}

/** @param key the key to use if the message carries a single record or log */
function decodeRecords(body: Body, key: string): readonly number[] {
  const logs = Object.entries<Body>({ ...body.msgs, ...body.logs });
  return [
    ...decodeLog(key, body.msg ?? body.m),
    ...decodeLog(key, body.log ?? body.list),
    ...logs.flatMap(([logKey, log]) => decodeLog(logKey, log)),
  ];
}

/** Accepts one value, a list of values, or a list of `[offset, value]`. */
function decodeLog(key: string, log: Body): readonly number[] {
  return [log ?? []].flat().map((entry) => pair(key, Array.isArray(entry) ? entry[1] : entry));
}
