/**
 * A first question: do nodes trigger each other's messages without end?
 *
 * With latency, such a loop sends one message per hop, and so stays below any limit on the rate. It is
 * recognised by its structure instead: each message is the reaction to an equal one, up to the end of the run.
 */

import { bodyField, clientRequests, groupBy, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../evidence/journal.ts";
import { fingerprintFields, fingerprintPayload } from "../evidence/message-body.ts";

/** Retries and fan-out explain fewer copies of one message on one link. */
export const MIN_REPEATS = 20;

/** An endless loop is still running this shortly before the end of the run. */
const FINAL_PERIOD_NS: Nanoseconds = 1e9;

/** Every run is examined, so only this many of its last messages are compared. */
const MAX_SAMPLED_MESSAGES = 1_000;

/** A reaction follows its trigger within this fraction of the time since the previous copy. */
const MAX_REACTION_FRACTION = 0.25;
const MIN_REACTION_SHARE = 0.8;

/** Returns the last messages between nodes, if they were sent shortly before the end of the run. */
export function sampleFinalTraffic(run: Run, traffic: readonly SendEvent[]): readonly SendEvent[] {
  const end = run.events.at(-1)?.at ?? 0;
  return traffic
    .slice(-MAX_SAMPLED_MESSAGES)
    .filter((message) => message.at >= end - FINAL_PERIOD_NS && isBetweenNodes(message));
}

/** Returns equal messages, oldest first, each of which replies to the one before. Null if there are few. */
export function findReplyChain(run: Run, sample: readonly SendEvent[]): readonly SendEvent[] | null {
  const last = sample.findLast((message) => typeof bodyField(message, "in_reply_to") === "number");
  if (last === undefined || bodyField(last, "msg_id") === undefined) return null;
  const journal = Journal.of(run);
  const isCopy = (message: SendEvent) =>
    typeof bodyField(message, "in_reply_to") === "number" &&
    typeOf(message) === typeOf(last) &&
    fingerprintFields(message) === fingerprintFields(last);
  const chain: SendEvent[] = [];
  for (let reply: SendEvent | undefined = last; reply && isCopy(reply); reply = journal.requestOf(reply)) {
    chain.push(reply);
  }
  return chain.length < MIN_REPEATS ? null : chain.reverse();
}

/** Returns a message with a client's value that the nodes forward whenever they receive it, or null. */
export function findCirculatingValue(run: Run, sample: readonly SendEvent[]): SendEvent | null {
  const requests = sample.filter((message) => bodyField(message, "in_reply_to") === undefined);
  const groups = [...groupBy(requests, fingerprintPayload).values()].filter(goesBothWays);
  const [candidate] = groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
  if (candidate === undefined) return null;
  const fields = fingerprintFields(candidate);
  if (fields === "{}") return null;

  // Many clients may send equal requests, such as adds of 1, and each is rightly forwarded.
  const origins = clientRequests(run).filter(({ request }) => fingerprintFields(request) === fields);
  if (origins.length === 0) return null;
  const links = new Map(requests.map(({ src, dest }) => [`${src} ${dest}`, { src, dest }]));
  const payload = fingerprintPayload(candidate);
  const isCopy = (message: SendEvent) => fingerprintPayload(message) === payload;
  const copies = Journal.of(run).sentOnLink(candidate.src, candidate.dest).filter(isCopy);
  if (copies.length < MIN_REPEATS * origins.length) return null;
  return [...links.values()].every(({ src, dest }) => reactsToCopies(run, src, dest, isCopy))
    ? candidate
    : null;
}

function goesBothWays(copies: readonly SendEvent[]): boolean {
  const receivers = new Set(copies.map(({ dest }) => dest));
  return copies.every(({ src }) => receivers.has(src));
}

/**
 * Whether nearly all copies on a link left right after the sender had received one. A timer that resends
 * values keeps its own pace instead. Links with few copies prove nothing, and pass.
 */
function reactsToCopies(run: Run, src: string, dest: string, isCopy: (m: SendEvent) => boolean): boolean {
  const journal = Journal.of(run);
  const copies = journal.sentOnLink(src, dest).filter(isCopy);
  const first = copies[0];
  const last = copies.at(-1);
  if (first === undefined || last === undefined || copies.length < MIN_REPEATS) return true;
  const maxDelay = ((last.at - first.at) / copies.length) * MAX_REACTION_FRACTION;
  const receipts = journal.deliveriesTo(src).filter(({ message }) => isCopy(message));

  // Each receipt can trigger one copy on the link.
  let reactions = 0;
  let next = 0;
  for (const copy of copies) {
    while (journal.timeAt(receipts[next]?.position ?? Number.POSITIVE_INFINITY) < copy.at - maxDelay) next++;
    const receipt = receipts[next];
    if (receipt === undefined || receipt.position > journal.sendPosition(copy)) continue;
    reactions++;
    next++;
  }
  return reactions >= copies.length * MIN_REACTION_SHARE;
}
