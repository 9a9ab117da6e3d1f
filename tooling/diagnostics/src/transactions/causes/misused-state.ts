/**
 * Finds requests to a service which show that a node mishandles the database that it stores there.
 *
 *     mistake                                      the request
 *     keys are numbers here and strings there      write "{\"7\":[1],\"7\":[2]}", with one key twice
 *     the result of a read is dropped              cas from {}, after a read has returned {"7":[1]}
 *
 * Such a request is wrong by itself, so it is worth a warning even if the run ends before a client notices.
 */
import { bodyField, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { type ExactJson, isClient, isExactRecord } from "@gossip-glomers/history";
import { type Delivery, Journal, type TracePosition } from "../../evidence/journal.ts";
import { listServiceCalls, type ServiceCall } from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { bodyValue, phrase } from "../../wording/phrase.ts";

/** A brace, or a JSON string with the colon that makes it a key. */
const JSON_TOKEN = /[{}]|("(?:[^"\\]|\\.)*")(\s*:)?/g;

export function findMisusedState(run: Run): Cause | undefined {
  const calls = listServiceCalls(run);
  return findDuplicateKey(calls) ?? findIgnoredRead(run, calls);
}

/** A map with both the number 7 and the string "7" as keys is serialized with "7" twice. */
function findDuplicateKey(calls: readonly ServiceCall[]): Cause | undefined {
  for (const { type, node, service, request, value } of calls) {
    const text = bodyField(request, type === "cas" ? "to" : "value");
    // Only an object that is stored as a string keeps both keys. Otherwise the message's parser has dropped
    // one.
    const isObjectInString = typeof text === "string" && isExactRecord(value);
    if (!isObjectInString) continue;
    const key = findRepeatedNumericKey(text);
    if (key === undefined) continue;
    return cause(
      { kind: "txn-duplicate-json-key", node, service, jsonKey: key, messages: [request.id] },
      phrase("advice-json-keys-are-strings", { key }),
    );
  }
  return undefined;
}

/** Scans the text, because `JSON.parse` would silently keep only the last of two equal keys. */
function findRepeatedNumericKey(json: string): string | undefined {
  const openObjects: Set<string>[] = [];
  for (const [token, quotedString = "", colon] of json.matchAll(JSON_TOKEN)) {
    if (token === "{") openObjects.push(new Set());
    if (token === "}") openObjects.pop();
    const key = quotedString.slice(1, -1);
    const isNumericKey = colon !== undefined && /^\d+$/.test(key);
    if (!isNumericKey) continue;
    if (openObjects.at(-1)?.has(key)) return key;
    openObjects.at(-1)?.add(key);
  }
  return undefined;
}

/** A node read the database, and then sent a cas from an empty one. */
function findIgnoredRead(run: Run, calls: readonly ServiceCall[]): Cause | undefined {
  for (const cas of calls) {
    const { node, service, lastRead, request, reply } = cas;
    if (!isFailedCasFromEmpty(cas)) continue;
    if (lastRead === undefined || !isFilledDatabase(lastRead.value)) continue;
    if (mayRestOnEarlierRead(run, cas, calls)) continue;
    return cause(
      {
        kind: "txn-cas-ignores-read",
        node,
        service,
        read: bodyValue(lastRead.value),
        messages: [lastRead.reply.id, reply.id, request.id],
      },
      phrase("advice-cas-from-loaded-state"),
    );
  }
  return undefined;
}

function isFailedCasFromEmpty({ type, isOk, from, value }: ServiceCall): boolean {
  // Some nodes create the database with a cas from {} to {}, and do not mind if it exists already.
  const storesData = !isEmptyObject(value);
  return type === "cas" && !isOk && isEmptyObject(from) && storesData;
}

/**
 * A node handles several transactions at once, so the cas need not belong to its last read. It is innocent
 * unless every read that it can belong to found data: every read since the oldest open transaction arrived.
 */
function mayRestOnEarlierRead(run: Run, cas: ServiceCall, calls: readonly ServiceCall[]): boolean {
  const journal = Journal.of(run);
  const sentAt = journal.sendPosition(cas.request);
  const oldestOpen = findOldestOpenRequest(journal, cas.node, sentAt);
  if (oldestOpen === undefined) return true;
  const reads = calls.filter(({ type, node, key, reply }) => {
    const isReadOfEntry = type === "read" && node === cas.node && key === cas.key;
    const arrival = journal.arrivalPosition(reply);
    return isReadOfEntry && oldestOpen.position < arrival && arrival < sentAt;
  });
  const haveAllFoundData = reads.length > 0 && reads.every(({ value }) => isFilledDatabase(value));
  return !haveAllFoundData;
}

/** The first request of a client that a node had received, but not answered, at a position. */
function findOldestOpenRequest(journal: Journal, node: string, at: TracePosition): Delivery | undefined {
  return journal.deliveriesTo(node).find(({ message, position }) => {
    if (!isClient(message.src) || position > at) return false;
    const reply = journal.replyTo(message);
    return reply === undefined || journal.sendPosition(reply) > at;
  });
}

function isFilledDatabase(value: ExactJson | undefined): boolean {
  return isExactRecord(value) && !isEmptyObject(value);
}

function isEmptyObject(value: ExactJson | undefined): boolean {
  return isSameDatum(value, {});
}
