/** Explains why a broadcast sends too many messages between nodes. */

import { groupBy, type Run } from "@gossip-glomers/checkers";
import {
  involvesClient,
  isExactRecord,
  type Nanoseconds,
  printExactJson,
  type SendEvent,
} from "@gossip-glomers/history";
import { traceValueRoutes, type ValueRoutes } from "../evidence/value-routes.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { countByLink } from "./links.ts";
import { maxBy } from "./max-by.ts";

/** A kind of message is reported only if it makes up this fraction of the traffic. */
const MIN_TRAFFIC_FRACTION = 0.1;

/** Says which messages a value costs, and how to save some. Empty if there were no values or messages. */
export function explainMessageCost(run: Run, nodes: readonly string[]): readonly Phrase[] {
  const routes = traceValueRoutes(run);
  const valueCount = routes.values.length;
  const messages = [...run.messages.values()].filter((message) => !involvesClient(message));
  if (valueCount === 0 || messages.length === 0) return [];
  const requests = messages.filter(({ body }) => isExactRecord(body) && body.in_reply_to === undefined);

  const emptyCount = requests.filter(({ body }) => isEmptyRequest(body)).length;
  if (emptyCount >= messages.length * MIN_TRAFFIC_FRACTION) {
    return [
      phrase("empty-requests", { count: emptyCount, total: requests.length }),
      phrase("advice-send-nothing-when-idle"),
    ];
  }
  return [describeCostPerValue(messages, valueCount), ...explainWaste(run, routes, requests, nodes.length)];
}

function describeCostPerValue(messages: readonly SendEvent[], valueCount: number): Phrase {
  const byType = groupBy(messages, ({ body }) => (isExactRecord(body) ? String(body.type) : "other"));
  const costs = [...byType]
    .filter(([, ofType]) => ofType.length >= messages.length * MIN_TRAFFIC_FRACTION)
    .map(([type, ofType]) => ({ type, perValue: ofType.length / valueCount }))
    .sort((a, b) => b.perValue - a.perValue);
  return phrase("messages-per-value", { costs });
}

/** Checks the usual causes, from the most wasteful to the least. */
function explainWaste(
  run: Run,
  routes: ValueRoutes,
  requests: readonly SendEvent[],
  nodeCount: number,
): readonly Phrase[] {
  const earlyRetries = countEarlyRetries(run, requests);
  if (earlyRetries >= requests.length * MIN_TRAFFIC_FRACTION) {
    return [
      phrase("early-retries", { count: earlyRetries, total: requests.length }),
      phrase("advice-wait-before-resending"),
    ];
  }

  // One value from the middle of the run stands for all.
  const value = routes.values[Math.floor(routes.values.length / 2)] ?? 0;
  const carriers = routes.carriersOf(value);
  const links = countByLink(carriers);
  const busiestLink = maxBy(links, ({ count }) => count);
  const isSentTwicePerLink = carriers.length >= 2 * links.length;
  if (busiestLink !== undefined && isSentTwicePerLink) {
    return [
      phrase("value-sent-repeatedly", { ...busiestLink, value }),
      phrase("advice-resends-delivered-values"),
    ];
  }

  // Without batching, a value needs one request for each node but the first.
  const unbatchedMinimum = routes.values.length * (nodeCount - 1);
  if (requests.length > unbatchedMinimum * (1 + MIN_TRAFFIC_FRACTION))
    return [phrase("advice-one-request-per-node")];
  const isUnbatched = requests.every((request) => routes.carriedBy(request).length === 1);
  return [isUnbatched ? phrase("advice-batch-values") : phrase("advice-batch-longer")];
}

/** Counts requests that repeat an earlier one within its round-trip time, taken as twice its latency. */
function countEarlyRetries(run: Run, requests: readonly SendEvent[]): number {
  const replyDueAt = new Map<string, Nanoseconds>();
  let count = 0;
  for (const { id, at, src, dest, body } of requests) {
    const { msg_id: _msgId, ...payload } = isExactRecord(body) ? body : {};
    const key = `${src} ${dest} ${printExactJson(payload)}`;
    if (at < (replyDueAt.get(key) ?? 0)) count++;
    const deliveredAt = run.deliveries.get(id);
    if (deliveredAt !== undefined) replyDueAt.set(key, at + 2 * (deliveredAt - at));
  }
  return count;
}

/** Whether a message is a request that cannot contain a value. Replies need none, so they never count. */
export function isEmptyRequest(body: SendEvent["body"]): boolean {
  if (!isExactRecord(body) || body.in_reply_to !== undefined) return false;
  const { type: _type, msg_id: _msgId, ...payload } = body;
  return !mayEncodeValue(payload);
}

/** Values are integers, so any encoding of one contains a digit. The digits of node names do not count. */
function mayEncodeValue(json: unknown): boolean {
  if (json === null || typeof json === "boolean") return false;
  if (typeof json === "string") return /\d/.test(json) && !/^n\d+$/.test(json);
  if (typeof json !== "object") return true;
  if (Array.isArray(json)) return json.some(mayEncodeValue);
  return Object.entries(json).some(([key, value]) => mayEncodeValue(key) || mayEncodeValue(value));
}
