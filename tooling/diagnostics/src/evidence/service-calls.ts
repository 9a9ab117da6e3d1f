/**
 * What nodes asked of the key-value services, in the order in which the services did it, and what each call was done on.
 *
 * A node that loses an update has read a value, and by the time it writes there is another one. So each call knows the
 * update before it, which is what a read should have shown and what a write writes over.
 */

import { bodyField, countBefore, getOrAdd, perRun, type Run } from "@gossip-glomers/checkers";
import {
  type Datum,
  type ExactJson,
  type Nanoseconds,
  printExactJson,
  readExactJson,
  type SendEvent,
} from "@gossip-glomers/history";
import { isService, Journal } from "./journal.ts";

export interface ServiceCall {
  readonly node: string;
  readonly service: string;
  readonly type: "read" | "write" | "cas";
  readonly key: string;
  readonly request: SendEvent;
  readonly reply: SendEvent;
  /** When the node heard the answer; infinite if never. */
  readonly receivedAt: Nanoseconds;
  /** Whether the service did what it was asked. */
  readonly isOk: boolean;
  /** What was read, or was to be stored; undefined if there was nothing to read. */
  readonly value: ExactJson | undefined;
  /** What a cas expected. */
  readonly from: ExactJson | undefined;
  /** The last update of the key before this call, whoever did it. */
  readonly previousUpdate: ServiceCall | undefined;
  /** The last read of the key that the node had heard of when it sent this request. */
  readonly lastRead: ServiceCall | undefined;
}

const TYPES = ["read", "write", "cas"] as const;

/** Maelstrom's error for a key that does not exist. */
export const KEY_DOES_NOT_EXIST = 20;

/** Calls that a service answered; of others nobody knows whether they were carried out. */
export const listServiceCalls: (run: Run) => readonly ServiceCall[] = perRun((run) => {
  const journal = Journal.of(run);
  const latest = new Map<string, ServiceCall>();
  const reads = new Map<string, ServiceCall[]>();
  const calls: ServiceCall[] = [];
  for (const message of run.messages.values()) {
    const { id, src, dest } = message;
    if (!isService(src)) continue;
    const request = journal.requestOf(message);
    const wanted = request && bodyField(request, "type");
    const type = TYPES.find((name) => name === wanted);
    if (request === undefined || type === undefined) continue;
    const isDone = bodyField(message, "type") === `${type}_ok`;
    const key = printExactJson(bodyField(request, "key") ?? null);
    const place = `${src} ${key}`;
    const readsOfNode = getOrAdd(reads, `${dest} ${place}`, (): ServiceCall[] => []);
    const call: ServiceCall = {
      node: dest,
      service: src,
      type,
      key,
      request,
      reply: message,
      receivedAt: run.deliveries.get(id) ?? Number.POSITIVE_INFINITY,
      isOk: isDone,
      value: parseEmbeddedJson(
        type === "read" ? bodyField(message, "value") : bodyField(request, type === "cas" ? "to" : "value"),
      ),
      from: parseEmbeddedJson(bodyField(request, "from")),
      previousUpdate: latest.get(place),
      lastRead: readsOfNode.findLast(
        (read) => journal.arrivalPosition(read.reply) < journal.sendPosition(request),
      ),
    };
    calls.push(call);
    // Answers may overtake each other, and what the node knows is what it heard last.
    if (type === "read")
      readsOfNode.splice(
        countBefore(readsOfNode, ({ receivedAt: heardAt }) => heardAt, call.receivedAt),
        0,
        call,
      );
    if (isDone && type !== "read") latest.set(place, call);
  }
  return calls;
});

/** Many nodes store a whole database as text. */
export function parseEmbeddedJson(value: ExactJson | undefined): ExactJson | undefined {
  if (typeof value !== "string" || !/^\s*[[{]/.test(value)) return value;
  try {
    return readExactJson(value);
  } catch {
    return value;
  }
}

/** Whether a service may have a key under a name: any with its number. */
export function namesKey(key: Datum, name: string): boolean {
  return name.match(/\d+/g)?.includes(String(key)) === true;
}

/** Only a name with a single number is taken for that of a key. Others may hold all keys, or a version of any. */
export const mayStoreKey = (name: string, key: Datum): boolean =>
  namesKey(key, name) || !/^\D*\d+\D*$/.test(name);
