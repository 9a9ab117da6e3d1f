/**
 * Recognises an add of which the reading node cannot have known.
 *
 *     n1 → n0   gossip    count 4
 *     c1 → n1   add       delta 2     (n1 sends nothing after this)
 *     n0 → c2   read_ok   value 4
 *
 * The add did not happen before the read, in Lamport's sense: no chain of messages leads from one to the
 * other. That holds whatever the messages contain, so the nodes' protocol need not be understood.
 */
import type { Run } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import { findIdlePeriod, sendsOnlyOnInput } from "../evidence/idle-periods.ts";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { type Add, isAcknowledged, listAddsAt, listCounterNodes } from "./adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/** Maps each node that can have known of an add to the earliest position at which it could. */
type Reach = ReadonlyMap<string, TracePosition>;

export function explainUnreachedAdd(run: Run, read: WrongRead): Cause | undefined {
  const journal = Journal.of(run);
  const deliveredBeforeRead = [...run.messages.values()]
    .filter((message) => isBetweenNodes(message) && journal.arrivalPosition(message) < read.replyPosition)
    .sort((a, b) => journal.arrivalPosition(a) - journal.arrivalPosition(b));

  for (const node of listCounterNodes(run)) {
    // A chain of messages that starts after a node's last add starts after its earlier adds, too.
    // An add that was not acknowledged need not count, so its absence explains nothing.
    const lastAdd = listAddsAt(run, node).findLast((add) => add.delta !== 0 && isAcknowledged(add));
    if (lastAdd === undefined) continue;
    const reach = traceReach(journal, lastAdd, deliveredBeforeRead);
    if (reach.has(read.node)) continue;
    return explainInputDrivenTimer(journal, lastAdd, read) ?? explainMissingChain(run, lastAdd, read, reach);
  }
  return undefined;
}

/** @param messages in the order of arrival, which lets one pass find the earliest chain to each node */
function traceReach(journal: Journal, add: Add, messages: readonly SendEvent[]): Reach {
  const reach = new Map([[add.node, add.arrival]]);
  for (const message of messages) {
    if (reach.has(message.dest)) continue;
    const senderKnewAt = reach.get(message.src) ?? Number.POSITIVE_INFINITY;
    if (senderKnewAt < journal.sendPosition(message))
      reach.set(message.dest, journal.arrivalPosition(message));
  }
  return reach;
}

function explainMissingChain(run: Run, add: Add, read: WrongRead, reach: Reach): Cause {
  const { node, delta, request } = add;
  const claim: Claim = { kind: "add-never-reached", node, to: read.node, delta, messages: [request.id] };
  const wasMessageLost = wasMessageWithAddLost(run, reach, read.replyPosition);
  return cause(claim, phrase("advice-send-every-add-to-all", { wasMessageLost }));
}

/** Whether the network dropped a message that a node sent once it could have known of the add. */
function wasMessageWithAddLost(run: Run, reach: Reach, until: TracePosition): boolean {
  for (const [sender, knewAt] of reach) {
    const sent = Journal.of(run).sentBetween(sender, knewAt, until);
    if (sent.some((message) => isBetweenNodes(message) && run.drops.has(message.id))) return true;
  }
  return false;
}

/**
 * Recognises a node that looks at the clock only when a message arrives, so that its last adds stay with it.
 *
 *     4.0 s   c1 → n1   add      delta 2
 *             (n1 receives nothing and sends nothing)
 *     6.0 s   c2 → n1   read
 *     6.0 s   n1 → n0   gossip   count 6     (too late for n0's read)
 */
function explainInputDrivenTimer(journal: Journal, add: Add, read: WrongRead): Cause | undefined {
  const { node, delta, arrival, request } = add;
  const idle = findIdlePeriod(journal, node, arrival);
  if (idle === undefined || !sendsOnlyOnInput(journal, node)) return undefined;

  const laterGossip = journal
    .sentBetween(node, arrival, Number.POSITIVE_INFINITY)
    .filter((message) => isBetweenNodes(message) && journal.requestOf(message) === undefined);
  const didGossipInTime = laterGossip.some((message) => journal.sendPosition(message) < idle.end);
  if (didGossipInTime) return undefined;
  // The next input must set off the gossip. Otherwise the node may as well be waiting for a full batch.
  const toReader = laterGossip.find(({ dest }) => dest === read.node);
  if (toReader === undefined) return undefined;

  const messages = [request.id, toReader.id];
  return {
    claims: [
      { kind: "add-held-while-idle", node, delta, duration: idle.duration, messages },
      { kind: "sends-only-on-input", node },
    ],
    advice: phrase("advice-use-real-timer"),
  };
}
