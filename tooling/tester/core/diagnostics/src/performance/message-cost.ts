/**
 * Explains why a broadcast sends too many messages between nodes. The first of these that applies is
 * reported:
 *
 *     empty requests          n0 sends `values []` on every tick of its timer
 *     early retries           n0 repeats a request before its reply can have arrived
 *     repeated values         n0 sends n1 the value 5 in message after message
 *     redundant forwarding    each node passes 5 on, although its peers have it already
 *     too little batching     none of the above, so the only way to save is more values per message
 *
 * Every gossip protocol has a little of each, so waste is reported only if it is at least a tenth of the
 * traffic, enough to matter for the limit.
 */

import {
  involvesClient,
  isBetweenNodes,
  isDefaultNodeName,
  isExactRecord,
  MessageIndex,
  maxBy,
  type Nanoseconds,
  printExactJson,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { traceValueRoutes, type ValueRoutes } from "../evidence/value-routes.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { countByLink } from "./links.ts";

/** Empty requests are reported if they make up this share of all messages. */
const MIN_EMPTY_SHARE = 0.1;

/** The cost breakdown lists a message type only if it makes up at least this share of all messages. */
const MIN_LISTED_TYPE_SHARE = 0.1;

/** Early retries are reported if they make up this share of the requests. */
const MIN_EARLY_RETRY_SHARE = 0.1;

/**
 * We report redundant forwarding if the request count exceeds `unbatchedMinimum` by more than this fraction.
 */
const TOLERATED_EXCESS_SHARE = 0.1;

/**
 * Describes the messages sent per value, and how to reduce them. Empty if there were no values or messages.
 */
export function explainMessageCost(run: Run, nodes: readonly string[]): readonly Phrase[] {
  const routes = traceValueRoutes(run);
  const valueCount = routes.values.length;
  // Messages to and from services count towards the limit, so they are part of the cost.
  const messages = [...run.messages.values()].filter((message) => !involvesClient(message));
  if (valueCount === 0 || messages.length === 0) return [];
  // Base the advice only on requests between nodes, because the advice is about gossip.
  const requests = messages
    .filter(isBetweenNodes)
    .filter((message) => isExactRecord(message.body) && !MessageIndex.of(run).isReply(message));

  // Report empty requests on their own: they carry no value, so a cost per value would mislead.
  //
  // Compare `emptyCount` with all messages, because the challenge limits all messages. But report it as a
  // share of the requests, because only requests can count as empty.
  const emptyCount = requests.filter(({ body }) => isEmptyRequest(body)).length;
  if (emptyCount >= messages.length * MIN_EMPTY_SHARE) {
    return [
      phrase("empty-requests", { count: emptyCount, total: requests.length }),
      phrase("advice-send-nothing-when-idle"),
    ];
  }
  const cost = describeCostPerValue(messages, valueCount);
  if (requests.length === 0) return [cost];
  return [cost, ...explainWaste(run, routes, requests, nodes.length)];
}

function describeCostPerValue(messages: readonly SendEvent[], valueCount: number): Phrase {
  const byType = Map.groupBy(messages, (message) => typeOf(message) || "other");
  const costs = [...byType]
    .filter(([, sameType]) => sameType.length >= messages.length * MIN_LISTED_TYPE_SHARE)
    .map(([type, sameType]) => ({ type, perValue: sameType.length / valueCount }))
    .sort((a, b) => b.perValue - a.perValue);
  return phrase("messages-per-value", { costs });
}

/** Checks each cause of waste, worst first. The caller has already ruled out empty requests. */
function explainWaste(
  run: Run,
  routes: ValueRoutes,
  requests: readonly SendEvent[],
  nodeCount: number,
): readonly Phrase[] {
  const earlyRetries = countEarlyRetries(run, requests);
  if (earlyRetries >= requests.length * MIN_EARLY_RETRY_SHARE) {
    return [
      phrase("early-retries", { count: earlyRetries, total: requests.length }),
      phrase("advice-wait-before-resending"),
    ];
  }

  // One value serves as a sample. The middle one is least affected by the start and the end of the run.
  const value = routes.values[Math.floor(routes.values.length / 2)] ?? 0;
  // Do not count lost messages as waste, because the node has to resend them.
  const isNotLost = ({ id }: SendEvent) => !run.drops.has(id);
  const carriers = routes.carriersOf(value).filter(isNotLost);
  const links = countByLink(carriers);
  const busiestLink = maxBy(links, ({ count }) => count);
  const isSentTwicePerLink = carriers.length >= 2 * links.length;
  if (busiestLink !== undefined && isSentTwicePerLink) {
    return [phrase("value-sent-repeatedly", { ...busiestLink, value })];
  }

  // If values appear only in replies, the nodes use pull gossip. The advice below applies only to push
  // gossip.
  const isFetched = carriers.length > 0 && !carriers.some((carrier) => requests.includes(carrier));
  if (isFetched) return [];

  // Without batching, spreading a value to all other nodes takes one request per receiver.
  const unbatchedMinimum = routes.values.length * (nodeCount - 1);
  if (requests.filter(isNotLost).length > unbatchedMinimum * (1 + TOLERATED_EXCESS_SHARE))
    return [phrase("advice-one-request-per-node")];
  const isUnbatched = requests.every((request) => routes.carriedBy(request).length === 1);
  return [isUnbatched ? phrase("advice-batch-values") : phrase("advice-batch-longer")];
}

/**
 * Counts requests that repeat an earlier one before its reply could have arrived. A round trip is estimated as
 * twice the earlier request's latency.
 */
function countEarlyRetries(run: Run, requests: readonly SendEvent[]): number {
  const replyDueAt = new Map<string, Nanoseconds>();
  let count = 0;
  for (const { id, at, src, dest, body } of requests) {
    // A retry has a new msg_id, but is otherwise the same request on the same link.
    const { msg_id: msgId = null, ...payload } = isExactRecord(body) ? body : {};
    // Skip a message without a msg_id, because its sender waits for no reply.
    if (msgId === null) continue;
    const key = `${src} ${dest} ${printExactJson(payload)}`;
    if (at < (replyDueAt.get(key) ?? 0)) count++;
    const deliveredAt = run.deliveries.get(id);
    if (deliveredAt !== undefined) replyDueAt.set(key, at + 2 * (deliveredAt - at));
  }
  return count;
}

/** Whether a request cannot contain a value. */
function isEmptyRequest(body: SendEvent["body"]): boolean {
  if (!isExactRecord(body)) return false;
  const { type: _type, msg_id: _msgId, in_reply_to: _inReplyTo, ...payload } = body;
  return !mayEncodeValue(payload);
}

/**
 * Whether the JSON may contain a broadcast value. Values are integers, so we look for any digit outside a
 * node name.
 */
function mayEncodeValue(json: unknown): boolean {
  if (json === null || typeof json === "boolean") return false;
  if (typeof json === "string") return /\d/.test(json) && !isDefaultNodeName(json);
  if (typeof json !== "object") return true;
  if (Array.isArray(json)) return json.some(mayEncodeValue);
  return Object.entries(json).some(([key, value]) => mayEncodeValue(key) || mayEncodeValue(value));
}
