/**
 * Decides whether a node can have received a keyed value in any form.
 *
 * value-flow.ts recognises the fields that usually carry values. That shows that a node did receive a value,
 * but not that it never did: a node may push each write in a readable form, and repair losses in another. So
 * this file errs the other way. Each of these messages may deliver the value 5 of key 12:
 *
 *     {"type":"copy","key":12,"value":5}       a recognised carrier
 *     {"type":"repair","rows":["12=5@n0"]}     it has both numbers, and no other write accounts for the 5
 *     {"type":"state","data":"H4sIAAAA…"}      it is opaque, so it may deliver anything
 */
import { getOrAdd, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  type Nanoseconds,
  type SendEvent,
} from "@gossip-glomers/history";
import { type Delivery, isBetweenNodes, type Journal, type TracePosition } from "./journal.ts";
import { ENVELOPE_FIELDS } from "./message-body.ts";
import { ValueFlow } from "./value-flow.ts";
import type { WrittenValue } from "./written-values.ts";

/** Names, timestamps and UUIDs are shorter. A longer string may be encoded data. */
const MAX_PLAIN_STRING_CHARS = 40;

/** Tuples and version vectors are shorter. A longer list of numbers may be bytes, or be indexed by key. */
const MAX_PLAIN_NUMBER_LIST_LENGTH = 8;

/**
 * A node acknowledges a message as soon as it has handled it, which takes less than this on a busy machine.
 */
const MAX_ACKNOWLEDGEMENT_DELAY_NS: Nanoseconds = 5e8;

/** The content of a message body, regardless of its structure. */
interface Content {
  /** Every number, and every run of digits in a string or a field name. Repetitions are included. */
  readonly numbers: number[];
  hasLongString: boolean;
  hasLongNumberList: boolean;
}

/** A delivery with a number that no recognised carrier accounts for. */
interface DoubtfulDelivery {
  readonly position: TracePosition;
  /** The numbers in the message and, for a reply, in its request. */
  readonly possibleKeys: ReadonlySet<number>;
}

interface Inbox {
  readonly doubtfulByNumber: Map<number, DoubtfulDelivery[]>;
  /** The position of the last opaque delivery, or -1 if there is none. */
  lastOpaquePosition: TracePosition;
}

const getInboxes = perRun(() => new Map<string, Inbox>());

/** @param writtenAt the position at which a client sent the value; earlier messages cannot have it */
export function mayHaveReceived(
  run: Run,
  node: string,
  written: WrittenValue,
  writtenAt: TracePosition,
): boolean {
  const flow = ValueFlow.of(run);
  if (flow.firstReceiptsAt(node).has(written)) return true;
  const inbox = getOrAdd(getInboxes(run), node, () => indexInbox(flow, node));
  if (inbox.lastOpaquePosition > writtenAt) return true;
  const doubtful = inbox.doubtfulByNumber.get(written.value) ?? [];
  const key = Number(written.key);
  return doubtful.some(({ position, possibleKeys }) => position > writtenAt && possibleKeys.has(key));
}

function indexInbox(flow: ValueFlow, node: string): Inbox {
  const inbox: Inbox = { doubtfulByNumber: new Map(), lastOpaquePosition: -1 };
  const fromPeers = flow.receiptsAt(node).filter(({ message }) => isBetweenNodes(message));
  const informativeTypes = findInformativeTypes(flow.journal, fromPeers);
  for (const { message, position, values } of fromPeers) {
    if (!informativeTypes.has(typeOf(message))) continue;
    const content = readContent(message);
    if (content.hasLongString || content.hasLongNumberList) inbox.lastOpaquePosition = position;

    const request = flow.journal.requestOf(message);
    const requestNumbers = request === undefined ? [] : readContent(request).numbers;
    const delivery = { position, possibleKeys: new Set([...content.numbers, ...requestNumbers]) };
    for (const number of listUnaccountedNumbers(content, values)) {
      getOrAdd(inbox.doubtfulByNumber, number, (): DoubtfulDelivery[] => []).push(delivery);
    }
  }
  return inbox;
}

/** The other types are acknowledgements such as `{"type":"ack","keys":[12,5]}`, which bring nothing new. */
function findInformativeTypes(journal: Journal, deliveries: readonly Delivery[]): ReadonlySet<string> {
  const types = new Set<string>();
  for (const { message } of deliveries) {
    if (!types.has(typeOf(message)) && !onlyRepeatsRequest(journal, message)) types.add(typeOf(message));
  }
  return types;
}

/** A message without `in_reply_to` may answer any that its sender received shortly before. */
function onlyRepeatsRequest(journal: Journal, message: SendEvent): boolean {
  const { numbers, hasLongString } = readContent(message);
  if (hasLongString) return false;
  if (numbers.length === 0) return true;
  const isRepeated = (request: SendEvent) => {
    const requestNumbers = new Set(readContent(request).numbers);
    return numbers.every((number) => requestNumbers.has(number));
  };
  const request = journal.requestOf(message);
  if (request !== undefined) return isRepeated(request);

  const since = journal.positionAt(message.at - MAX_ACKNOWLEDGEMENT_DELAY_NS);
  return journal
    .deliveriesBetween(message.src, since, journal.sendPosition(message))
    .toReversed()
    .some(({ message: earlier }) => earlier.src === message.dest && isRepeated(earlier));
}

/** Each carried value accounts for one occurrence of its number, and so does each of their keys. */
function listUnaccountedNumbers({ numbers }: Content, carried: readonly WrittenValue[]): readonly number[] {
  const counts = new Map<number, number>();
  for (const number of numbers) counts.set(number, (counts.get(number) ?? 0) + 1);
  const keys = new Set(carried.map(({ key }) => Number(key)));
  for (const number of [...carried.map(({ value }) => value), ...keys]) {
    counts.set(number, (counts.get(number) ?? 0) - 1);
  }
  return [...counts].filter(([, count]) => count > 0).map(([number]) => number);
}

function readContent({ body }: SendEvent): Content {
  const content: Content = { numbers: [], hasLongString: false, hasLongNumberList: false };
  addContent(content, body, ENVELOPE_FIELDS);
  return content;
}

function addContent(content: Content, part: ExactJson | undefined, skippedFields: readonly string[] = []) {
  if (typeof part === "number") {
    content.numbers.push(part);
  } else if (typeof part === "string") {
    if (part.length > MAX_PLAIN_STRING_CHARS) content.hasLongString = true;
    for (const [digits] of part.matchAll(/\d+/g)) content.numbers.push(Number(digits));
  } else if (isExactList(part)) {
    if (isLongNumberList(part)) content.hasLongNumberList = true;
    for (const item of part) addContent(content, item);
  } else if (isExactRecord(part)) {
    for (const [name, field] of Object.entries(part)) {
      if (skippedFields.includes(name)) continue;
      addContent(content, name);
      addContent(content, field);
    }
  }
}

/** A list that is indexed by key has null for the keys without a value. */
function isLongNumberList(list: readonly ExactJson[]): boolean {
  if (list.length <= MAX_PLAIN_NUMBER_LIST_LENGTH) return false;
  return list.every((item) => item === null || typeof item === "number");
}
