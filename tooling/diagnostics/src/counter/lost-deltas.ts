/**
 * Recognises nodes that pass each delta on only once, to a leader or to every peer, so that an add is lost
 * with its message.
 *
 *     c1 → n1   add       delta 3
 *     n1 → n0   forward   delta 3    (lost in a partition, and never sent again)
 *     n0 → c2   read_ok   value 0
 *
 * Two sums must come out exactly. The lost messages to one node hold what the total lacks. And all that each
 * sender sent that node adds up to the sender's own adds, so the field holds deltas, and none was repeated.
 */
import { groupBy, type Run } from "@gossip-glomers/checkers";
import type { SendEvent } from "@gossip-glomers/history";
import { findCommonDropReason } from "../causes/drop-reason.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { listAddsAt, sumDeltas } from "./adds.ts";
import { listPeerFields, listPeerMessages, type PeerField, readPeerField } from "./peer-fields.ts";
import { measureShortfall, type WrongRead } from "./wrong-read.ts";

/** A message between nodes, and the number in the field that is being tried. */
interface SentDelta {
  readonly message: SendEvent;
  readonly delta: number;
}

/** Each cited message becomes a step, and a story has room for few. */
const MAX_CITED_MESSAGES = 3;

/** @param receivers the nodes on whose knowledge the total depends */
export function explainLostDeltas(
  run: Run,
  read: WrongRead,
  receivers: readonly string[],
): Cause | undefined {
  const shortfall = measureShortfall(run, read);
  for (const field of listPeerFields(run)) {
    for (const receiver of receivers) {
      const sent = listSentDeltas(run, field, receiver);
      const lost = sent.filter(({ message }) => run.drops.has(message.id) && !run.deliveries.has(message.id));
      if (lost.length === 0 || sumDeltas(lost) !== shortfall) continue;

      const sentBySender = groupBy(sent, ({ message }) => message.src);
      const sendsEachAddOnce = (sender: string) =>
        sumDeltas(sentBySender.get(sender) ?? []) === sumDeltas(listAddsAt(run, sender));
      const senders = [...new Set(lost.map(({ message }) => message.src))];
      if (!senders.every(sendsEachAddOnce)) continue;

      const claim: Claim = {
        kind: "deltas-lost",
        ...field,
        senders,
        to: receiver,
        count: lost.length,
        sum: shortfall,
        reason: findCommonDropReason(
          run,
          lost.map(({ message }) => message),
        ),
        messages: pickExamples(lost),
      };
      return cause(claim, phrase("advice-resend-and-count-once"));
    }
  }
  return undefined;
}

function listSentDeltas(run: Run, field: PeerField, receiver: string): readonly SentDelta[] {
  const sent: SentDelta[] = [];
  for (const message of listPeerMessages(run)) {
    const delta = message.dest === receiver ? readPeerField(field, message) : undefined;
    if (typeof delta === "number") sent.push({ message, delta });
  }
  return sent;
}

/** Picks the first losses that did harm, in reverse: the last cited message is marked as the root cause. */
function pickExamples(lost: readonly SentDelta[]): readonly number[] {
  const harmful = lost.filter(({ delta }) => delta !== 0).slice(0, MAX_CITED_MESSAGES);
  return harmful.map(({ message }) => message.id).reverse();
}
