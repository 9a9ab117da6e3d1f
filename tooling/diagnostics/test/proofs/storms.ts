/** Proofs of the claims about message storms. */
import { isDeepStrictEqual } from "node:util";
import { keyword } from "@gossip-glomers/history";
import type { StormClaims } from "../../src/triage/claims.ts";
import type { ProofsOf } from "./proof.ts";
import {
  findRequest,
  isClient,
  isOnLink,
  listCompletions,
  NEVER,
  type RawMessage,
  type RawTrace,
} from "./raw-trace.ts";

export const STORM_PROOFS: ProofsOf<StormClaims> = {
  "message-storm": ({ count }, raw) => {
    const traffic = raw.messages.filter(({ src, dest }) => !isClient(src) && !isClient(dest));
    const operations = raw.events.filter(
      (event) => event.kind === "op" && event.op.type === "invoke" && event.op.process !== "nemesis",
    );
    return Math.round(traffic.length / operations.length) === count;
  },
  "standstill-storm": ({ count }, raw) => {
    const last = raw.messages.slice(-count);
    const times = new Set(last.map(({ sendPosition }) => raw.timeAt(sendPosition)));
    return last.length === count && times.size === 1;
  },
  "sent-repeatedly": (claim, raw) => {
    const { firstCopy } = raw.cited(claim, "firstCopy");
    if (!isOnLink(firstCopy, claim.from, claim.to)) return false;
    const copies = listCopies(raw, firstCopy);
    const lastCopy = copies.at(-1) ?? firstCopy;
    const duration = raw.timeAt(lastCopy.sendPosition) - raw.timeAt(firstCopy.sendPosition);
    return copies.length === claim.count && duration === claim.duration;
  },
  // The cited copy is one that the node sent. The claim counts how often the same payload came back to it.
  "received-repeatedly": (claim, raw) => {
    const { firstCopy } = raw.cited(claim, "firstCopy");
    const node = firstCopy.src;
    // A client's request starts the circulation, and a message from the node to itself has not come back.
    const fromPeers = raw.to(node).filter(({ src }) => !isClient(src) && src !== node);
    const copies = fromPeers.filter((message) => haveSamePayload(message, firstCopy));
    const deliveries = copies.flatMap(({ arrivalPositions }) => arrivalPositions);
    return deliveries.length === claim.count;
  },
  // Counts the replies that had arrived when the node sent its last copy.
  "resent-despite-replies": (claim, raw) => {
    const { firstCopy } = raw.cited(claim, "firstCopy");
    const copies = listCopies(raw, firstCopy);
    const lastCopy = copies.at(-1) ?? firstCopy;
    const replies = copies.flatMap((copy) => raw.replyTo(copy) ?? []);
    const ignored = replies.filter(
      ({ body, arrivalPosition }) => body.type === claim.type && arrivalPosition < lastCopy.sendPosition,
    );
    return ignored.length === claim.count;
  },
  // Counts the copies that the node sent before any reply had arrived.
  "resent-without-pause": (claim, raw) => {
    const { firstCopy } = raw.cited(claim, "firstCopy");
    const copies = listCopies(raw, firstCopy);
    const replies = copies.flatMap((copy) => raw.replyTo(copy) ?? []);
    const firstReplyPosition = replies.reduce(
      (first, { arrivalPosition }) => Math.min(first, arrivalPosition),
      NEVER,
    );
    return copies.filter(({ sendPosition }) => sendPosition < firstReplyPosition).length === claim.count;
  },
  "replies-to-replies": (claim, raw) => {
    const { firstReply, lastReply } = raw.cited(claim, "firstReply", "lastReply");
    if (firstReply.body.in_reply_to === undefined) return false;
    if (!isOnLink(firstReply, claim.from, claim.to)) return false;
    return measureReplyChain(raw, firstReply, lastReply) === claim.count;
  },
  "operations-timed-out": ({ count }, raw) =>
    listCompletions(raw).filter(
      ({ op }) =>
        isDeepStrictEqual(op.error, keyword("net-timeout")) || op.exception?.message.includes("read timeout"),
    ).length === count,
};

/**
 * Counts the messages from `first` to `last`, both included, if each replies to the one before. A reply
 * names its request but not the other way round, so the chain is walked backwards.
 */
function measureReplyChain(raw: RawTrace, first: RawMessage, last: RawMessage): number | undefined {
  let length = 1;
  let message = last;
  while (message !== first) {
    const request = findRequest(raw, message);
    if (request === undefined) return undefined;
    message = request;
    length++;
  }
  return length;
}

/** Returns the messages with the same link and payload, the message itself included. */
function listCopies(raw: RawTrace, original: RawMessage): readonly RawMessage[] {
  return raw.to(original.dest).filter((copy) => copy.src === original.src && haveSamePayload(copy, original));
}

/** Compares the bodies apart from `msg_id`, which differs between copies. */
function haveSamePayload(a: RawMessage, b: RawMessage): boolean {
  return isDeepStrictEqual({ ...a.body, msg_id: null }, { ...b.body, msg_id: null });
}
