/**
 * Finds requests to a service which show that a node mishandles the database that it stores there.
 *
 * Such a request is wrong by itself, so it is worth a warning even if the run ends before a client notices.
 */
import { bodyField, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { type ExactJson, isClient, isExactRecord } from "@gossip-glomers/history";
import { Journal } from "../../evidence/journal.ts";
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
    if (typeof text !== "string" || !isExactRecord(value)) continue;
    const key = findRepeatedNumericKey(text);
    if (key === undefined) continue;
    return cause(
      { kind: "txn-duplicate-json-key", node, service, jsonKey: key, messages: [request.id] },
      phrase("advice-json-keys-are-strings", { key }),
    );
  }
  return undefined;
}

function findRepeatedNumericKey(json: string): string | undefined {
  const openObjects: Set<string>[] = [];
  for (const [token, string = "", colon] of json.matchAll(JSON_TOKEN)) {
    if (token === "{") openObjects.push(new Set());
    if (token === "}") openObjects.pop();
    const key = string.slice(1, -1);
    if (colon === undefined || !/^\d+$/.test(key)) continue;
    if (openObjects.at(-1)?.has(key)) return key;
    openObjects.at(-1)?.add(key);
  }
  return undefined;
}

/** A node read the database, and then sent a cas from an empty one. */
function findIgnoredRead(run: Run, calls: readonly ServiceCall[]): Cause | undefined {
  for (const cas of calls) {
    const { type, node, service, from, value, isOk, lastRead, request, reply } = cas;
    // Some nodes create the database with a cas from {} to {}, and do not mind if it exists already.
    if (type !== "cas" || isOk || !isEmptyObject(from) || isEmptyObject(value)) continue;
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

/** Whether a transaction that was still open at the cas may have begun while the node knew no data. */
function mayRestOnEarlierRead(run: Run, cas: ServiceCall, calls: readonly ServiceCall[]): boolean {
  const journal = Journal.of(run);
  const sentAt = journal.sendPosition(cas.request);
  const oldestOpen = journal.deliveriesTo(cas.node).find(({ message, position }) => {
    if (!isClient(message.src) || position > sentAt) return false;
    const reply = journal.replyTo(message);
    return reply === undefined || journal.sendPosition(reply) > sentAt;
  });
  if (oldestOpen === undefined) return true;
  const reads = calls.filter(({ type, node, key, reply }) => {
    const arrival = journal.arrivalPosition(reply);
    const isReadOfEntry = type === "read" && node === cas.node && key === cas.key;
    return isReadOfEntry && arrival > oldestOpen.position && arrival < sentAt;
  });
  return reads.length === 0 || !reads.every(({ value }) => isFilledDatabase(value));
}

function isFilledDatabase(value: ExactJson | undefined): boolean {
  return isExactRecord(value) && !isEmptyObject(value);
}

function isEmptyObject(value: ExactJson | undefined): boolean {
  return isSameDatum(value, {});
}
