/** Proofs of the claims about message storms. */
import { isDeepStrictEqual } from "node:util";
import { keyword } from "@gossip-glomers/history";
import type { StormClaims } from "../../src/triage/claims.ts";
import type { ProofsOf } from "./proof.ts";
import { isClient, isOnLink, listCompletions, NEVER, type RawMessage, type RawTrace } from "./raw-trace.ts";

export const STORM_PROOFS: ProofsOf<StormClaims> = {
  "message-storm": ({ count }, raw) => {
    const traffic = raw.messages.filter(({ src, dest }) => !isClient(src) && !isClient(dest));
    const operations = raw.events.filter(
      (event) => event.kind === "op" && event.op.type === "invoke" && event.op.process !== "nemesis",
    );
    return Math.round(traffic.length / operations.length) === count;
  },
  "sent-repeatedly": (claim, raw) => {
    const first = raw.message(claim, 0);
    const copies = listCopies(raw, first);
    const duration = raw.timeAt(copies.at(-1)?.sent ?? -1) - raw.timeAt(first.sent);
    return (
      isOnLink(first, claim.from, claim.to) && copies.length === claim.count && duration === claim.duration
    );
  },
  "received-repeatedly": (claim, raw) => {
    const first = raw.message(claim, 0);
    const fromPeers = raw.to(first.src).filter(({ src }) => !isClient(src) && src !== first.src);
    const copies = fromPeers.filter((message) => haveSamePayload(message, first));
    return copies.flatMap(({ arrivals }) => arrivals).length === claim.count;
  },
  "resent-despite-replies": (claim, raw) => {
    const copies = listCopies(raw, raw.message(claim, 0));
    const lastSent = copies.at(-1)?.sent ?? -1;
    const replies = copies.flatMap((copy) => raw.replyTo(copy) ?? []);
    const received = replies.filter(({ body, arrived }) => body.type === claim.type && arrived < lastSent);
    return received.length === claim.count;
  },
  "resent-without-pause": (claim, raw) => {
    const copies = listCopies(raw, raw.message(claim, 0));
    const arrivals = copies.flatMap((copy) => raw.replyTo(copy)?.arrived ?? []);
    const [firstArrival = NEVER] = arrivals.sort((a, b) => a - b);
    return copies.filter(({ sent }) => sent < firstArrival).length === claim.count;
  },
  "replies-to-replies": (claim, raw) => {
    const first = raw.message(claim, 0);
    let length = 1;
    for (let reply = raw.message(claim, 1); reply !== first; length++) {
      const { src, dest, sent, body } = reply;
      const previous = raw
        .to(src)
        .findLast(
          (message) =>
            message.src === dest && message.sent < sent && message.body.msg_id === body.in_reply_to,
        );
      if (previous === undefined) return false;
      reply = previous;
    }
    const isReply = first.body.in_reply_to !== undefined;
    return isReply && isOnLink(first, claim.from, claim.to) && length === claim.count;
  },
  "operations-timed-out": ({ count }, raw) =>
    listCompletions(raw).filter(
      ({ op }) =>
        isDeepStrictEqual(op.error, keyword("net-timeout")) || op.exception?.message.includes("read timeout"),
    ).length === count,
};

/** Returns the messages with the same link and payload, the message itself included. */
function listCopies(raw: RawTrace, original: RawMessage): readonly RawMessage[] {
  return raw.to(original.dest).filter((copy) => copy.src === original.src && haveSamePayload(copy, original));
}

function haveSamePayload(a: RawMessage, b: RawMessage): boolean {
  return isDeepStrictEqual({ ...a.body, msg_id: null }, { ...b.body, msg_id: null });
}
