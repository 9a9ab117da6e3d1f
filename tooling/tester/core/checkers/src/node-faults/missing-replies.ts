/**
 * Finds unanswered client requests for which the receiving node is certainly to blame.
 *
 * Network faults do not affect clients. But a node may have been down, paused, or waiting for a partitioned
 * peer or a slow service. We skip a request if any of these may apply, because missing a bug is better than
 * blaming a correct node.
 */

import {
  type CallOutcome,
  type ClientRequest,
  clientRequests,
  countBefore,
  type Fault,
  findOutcome,
  involvesClient,
  isClient,
  isInForce,
  listReactions,
  listStops,
  MessageIndex,
  type Nanoseconds,
  type Operation,
  perRun,
  type Run,
  type SendEvent,
  type TracePosition,
} from "@gossip-glomers/trace";
import { isAskedAgain } from "../final-phase/asking-again.ts";
import { mayBeDueToStall } from "./busy-machine.ts";
import { CONCURRENCY_FAULTS } from "./node-faults.ts";
import { isTimeout } from "./timeout.ts";
import { hasUnusableReply, isTypeNeverAnswered } from "./unanswered-types.ts";

/** How long a handler may wait for a lost message. It equals the client timeout. */
const MAX_PEER_WAIT_NS: Nanoseconds = 5e9;

/** If a peer or service takes longer than this to reply, its delay can explain a client's timeout. */
const SLOW_REPLY_NS: Nanoseconds = 1e9;

/**
 * How long a node may be down before its kill is recorded. The nemesis records a kill only after completing
 * it.
 */
export const MAX_KILL_DELAY_NS: Nanoseconds = 5e8;

/** If the machine stalled for at least this long, we do not blame the node for a single missing reply. */
const MAX_HARMLESS_STALL_NS: Nanoseconds = 1e9;

/** Describes a node that stopped replying for the rest of the run. */
export interface Silence {
  readonly node: string;
  /** The position of its last reply, or null if it never replied. */
  readonly lastReply: TracePosition | null;
  /** The first of `requests`. */
  readonly first: ClientRequest;
  /** The requests that it received after its last reply. */
  readonly requests: readonly ClientRequest[];
}

interface MissingReplies {
  readonly silences: readonly Silence[];
  /** The requests that timed out although their node answered later ones. */
  readonly skipped: readonly ClientRequest[];
}

/**
 * @param lateness the longest delay of the tester's own timers
 * @param waiting the ids of the requests that the workload's model allows to block
 */
export function findMissingReplies(
  run: Run,
  lateness: Nanoseconds,
  waiting: ReadonlySet<number>,
): MissingReplies {
  const end = run.events.at(-1)?.at ?? 0;
  const needsReply = ({ request }: ClientRequest) => !waiting.has(request.id);
  // A stalled machine can explain a missing reply, unless the node never answers that request type at all.
  const silences = findSilences(run)
    .filter(({ requests }) => requests.some(needsReply))
    .filter(
      ({ first }) => isTypeNeverAnswered(run, first.request) || !mayBeDueToStall(end - first.at, lateness),
    );
  const skipped = findSkippedRequests(run)
    .filter(needsReply)
    .filter(({ request, at, until }) => {
      const mayHaveStalled = lateness >= MAX_HARMLESS_STALL_NS || mayBeDueToStall(until - at, lateness);
      return !mayHaveStalled || isTypeNeverAnswered(run, request);
    });
  // Do not conclude that a node has stopped if it was already skipping many requests.
  const hasStopped = ({ node, requests }: Silence) =>
    skipped.filter((request) => request.node === node).length <= requests.length;
  return { silences: silences.filter(hasStopped), skipped };
}

/**
 * Whether an operation may have had no reply. If none may, skip `findMissingReplies`, which indexes the
 * trace.
 */
export function mayLackReply(run: Run, op: Operation): boolean {
  // Skip injected faults and Kafka client crashes. They also have the type `info`, but they send no request.
  if (op.process === "nemesis" || op.f === "crash") return false;
  return op.type === "info" || isTimeout(run, op);
}

/** Finds the nodes that stopped replying. Each node appears at most once. */
const findSilences: (run: Run) => readonly Silence[] = perRun((run) => {
  const messageIndex = MessageIndex.of(run);
  const silences: Silence[] = [];
  const askedAgainAt = run.history.find(isAskedAgain)?.time ?? Number.POSITIVE_INFINITY;
  for (const [node, received] of Map.groupBy(clientRequests(run), (request) => request.node)) {
    const lastReply = findLastReply(run, node, received);
    const requests = received.filter(({ request, isInterrupted }) => {
      const isAfterLastReply = lastReply === null || messageIndex.arrivalPosition(request) > lastReply;
      return isAfterLastReply && !isInterrupted && messageIndex.isRequest(request);
    });
    const [first] = requests;
    // Require a client timeout. Otherwise the node may just have been busy when the run ended.
    if (first === undefined || !requests.some((request) => request.hasTimedOut)) continue;
    // Skip the node if it went silent only during the final phase's retries. Clients then send only the
    // request types that already went unanswered. The node might still answer other types.
    if (first.request.at >= askedAgainAt) continue;
    const isStoppedAtEnd = listStops(run, node).some(({ to }) => to === Number.POSITIVE_INFINITY);
    if (isStoppedAtEnd || isBlockedByNetwork(run, first)) continue;
    silences.push({ node, lastReply, first, requests });
  }
  return silences;
});

/**
 * Returns the position of the node's last reply to a client, even an invalid one, or null if there is none.
 */
function findLastReply(run: Run, node: string, received: readonly ClientRequest[]): TracePosition | null {
  const replies = new Set(received.map(({ request }) => findOutcome(run, request).reply));
  const position = run.events.findLastIndex((event) => {
    // Count a malformed or late reply too, because it shows that the node is alive. It is reported
    // separately.
    if (event.kind === "fault") return event.node === node && !CONCURRENCY_FAULTS.has(event.fault.fault);
    if (event.kind !== "send" || isClient(event.src) || !isClient(event.dest)) return false;
    // Also count replies sent on this node's behalf. For example, a Raft leader replies for its followers.
    return event.src === node || replies.has(event);
  });
  return position < 0 ? null : position;
}

/**
 * Whether the network may explain the missing reply. There are two cases:
 * - An RPC for this request was lost or delayed.
 * - The network dropped a later message to or from the node, and the node kept sending afterwards.
 */
function isBlockedByNetwork(run: Run, { node, request }: ClientRequest): boolean {
  if (listReactions(run, request).some((call) => wasLostOrDelayed(findOutcome(run, call)))) return true;

  const loss = listLosses(run)
    .filter(({ at }) => at >= request.at)
    .find(({ message }) => message.src === node || message.dest === node);
  if (loss === undefined) return false;
  const sent = MessageIndex.of(run).sentBy(node);
  return sent.some(({ at, dest }) => at > loss.at && !isClient(dest));
}

/** Whether the network or a slow receiver kept a call from returning. */
function wasLostOrDelayed({ kind }: CallOutcome): boolean {
  return kind === "request-lost" || kind === "reply-lost" || kind === "undelivered" || kind === "late";
}

interface Loss {
  readonly message: SendEvent;
  readonly at: Nanoseconds;
}

/** Lists the dropped messages that are neither from nor to a client, in time order. */
const listLosses: (run: Run) => readonly Loss[] = perRun((run) => {
  const losses: Loss[] = [];
  for (const { id, at } of run.drops.values()) {
    const message = run.messages.get(id);
    if (message !== undefined && !involvesClient(message)) losses.push({ message, at });
  }
  return losses;
});

/** Lists the losses between two times, both inclusive. */
export function listLossesDuring(run: Run, from: Nanoseconds, to: Nanoseconds): readonly Loss[] {
  const losses = listLosses(run);
  const countLossesBefore = (time: Nanoseconds) => countBefore(losses, ({ at }) => at, time);
  return losses.slice(countLossesBefore(from), countLossesBefore(to + 1));
}

/** Returns the requests that timed out although the node answered later requests. */
const findSkippedRequests: (run: Run) => readonly ClientRequest[] = perRun((run) => {
  const timedOut = clientRequests(run).filter((request) => request.hasTimedOut);
  return timedOut.filter((request) => wasOvertaken(run, request) && !hasOtherExplanation(run, request));
});

/** Groups the requests that got a reply by node, in time order. */
const groupAnsweredByNode = perRun((run) => {
  const answered = clientRequests(run).filter(({ reply }) => reply !== undefined);
  answered.sort((a, b) => a.at - b.at);
  return Map.groupBy(answered, ({ node }) => node);
});

/**
 * Whether the node replied to a request that arrived while this one was open, or shortly after its timeout.
 */
function wasOvertaken(run: Run, { node, at, until }: ClientRequest): boolean {
  const answered = groupAnsweredByNode(run).get(node) ?? [];
  const latest = answered[countBefore(answered, (other) => other.at, until + SLOW_REPLY_NS) - 1];
  return latest !== undefined && at < latest.at;
}

function hasOtherExplanation(run: Run, request: ClientRequest): boolean {
  return hasUnusableReply(run, request) || wasStopped(run, request) || mayHaveWaitedForPeer(run, request);
}

/** Whether the node was killed or paused at or around the time of the request. */
function wasStopped(run: Run, request: ClientRequest): boolean {
  return listStops(run, request.node).some(
    (stop) => startsOrEndsAround(request, stop) || isInForce(stop, request.at),
  );
}

/**
 * Whether the node may have been waiting for a peer or service. Two things must have happened around the time
 * of the request: the node contacted a peer or service, and something went wrong anywhere in the cluster. Any
 * contact counts, because we cannot tell which messages belong to this request.
 */
function mayHaveWaitedForPeer(run: Run, request: ClientRequest): boolean {
  const messageIndex = MessageIndex.of(run);
  const { node, at, until } = request;
  const sent = messageIndex.sentDuring(node, at - MAX_PEER_WAIT_NS, until + MAX_KILL_DELAY_NS);
  const rpcs = sent.filter((message) => !involvesClient(message));
  if (rpcs.length === 0) return false;

  const isSlow = (rpc: SendEvent) => {
    const { kind } = findOutcome(run, rpc, rpc.at + SLOW_REPLY_NS);
    return kind === "late" || kind === "undelivered";
  };
  const wasPeerStopped = listStops(run).some((stop) => startsOrEndsAround(request, stop));
  const wasMessageLost = listLossesDuring(run, at - MAX_PEER_WAIT_NS, until + MAX_KILL_DELAY_NS).length > 0;
  return wasPeerStopped || wasMessageLost || rpcs.some(isSlow);
}

/** Whether a fault at this time can have affected the request. */
function isAround({ at, until }: ClientRequest, time: Nanoseconds): boolean {
  return time > at - MAX_PEER_WAIT_NS && time < until + MAX_KILL_DELAY_NS;
}

function startsOrEndsAround(request: ClientRequest, { from, to }: Fault): boolean {
  return isAround(request, from) || isAround(request, to);
}
