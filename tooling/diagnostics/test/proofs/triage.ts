/** Proofs of the statements with which the first questions are answered. */
import { isDeepStrictEqual } from "node:util";
import { keyword, printExactJson } from "@gossip-glomers/history";
import type { TRIAGE_CLAIMS } from "../../src/triage/claims.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import type { ProofsOf } from "./proof.ts";
import { exempting } from "./proof.ts";
import { type Body, isClient, listCompletions, type RawMessage, type RawTrace } from "./raw-trace.ts";

interface ReplyClaim {
  readonly node: string;
  readonly type: string;
  readonly messages?: readonly number[];
}

export const TRIAGE_PROOFS: ProofsOf<typeof TRIAGE_CLAIMS> = {
  crashed: ({ node, text }, raw) =>
    raw.events.some(
      (event) => event.kind === "fault" && event.node === node && event.fault.fault === "exited",
    ) && readStderr(raw, node).some((line) => containsQuotation(line, text)),
  "raised-at": ({ node, name, number }, raw) =>
    readStderr(raw, node).some((line) =>
      [`${name}:${number}`, `${name}", line ${number}`].some((place) => isFollowedByNoDigit(line, place)),
    ),

  "reply-has-wrong-type": (claim, raw) => {
    const { type = null } = raw.message(claim, 1).body;
    return isReply(claim, raw) && type !== `${claim.type}_ok` && printExactJson(type) === claim.found.json;
  },
  "reply-lacks-field": exempting(
    { name: "A reply lacks every field that it does not have." },
    (claim: ClaimOf<"reply-lacks-field">, raw) =>
      isReply(claim, raw) && !(claim.name in raw.message(claim, 1).body),
  ),
  "reply-has-extra-field": (claim, raw) =>
    isReply(claim, raw) &&
    Object.keys(raw.message(claim, 1).body).some((name) => containsQuotation(name, claim.name)),
  "reply-has-wrong-value": (claim, raw) => {
    const reply = raw.events.find((event) => event.kind === "send" && event.id === claim.messages?.[1]);
    const body: Body = reply?.kind === "send" ? reply.body : {};
    return isReply(claim, raw) && printExactJson(body[claim.name]).includes(claim.found.json);
  },
  "replied-twice": (claim, raw) => {
    const request = raw.message(claim, 0);
    const { msg_id: msgId } = request.body;
    const delivered = raw
      .to(claim.client)
      .filter((m) => m.src === claim.node && m.body.in_reply_to === msgId);
    const undelivered = raw.events.filter((event) => {
      if (event.kind !== "fault" || event.node !== claim.node || event.fault.fault !== "late-reply")
        return false;
      return event.fault.client === claim.client && event.fault.request === msgId;
    });
    return isReply(claim, raw) && request.src === claim.client && delivered.length + undelivered.length >= 2;
  },
  "succeeded-after-error": (claim, raw) => {
    const first = raw.message(claim, 1);
    const second = raw.message(claim, 2);
    const isOrdered = second.src === claim.node && first.sent < second.sent;
    return isOrdered && first.body.type === "error" && second.body.type !== "error";
  },
  "open-request-unanswered": (claim, raw) => {
    const request = raw.message(claim, 0);
    const isNamed = request.src === claim.client && request.body.type === claim.name;
    return (
      isNamed &&
      listCompletions(raw).some((event) => event.request === request.id && event.reply === undefined)
    );
  },

  "message-storm": ({ count }, raw) => {
    const traffic = raw.messages.filter(({ src, dest }) => !isClient(src) && !isClient(dest));
    const operations = raw.events.filter(
      (event) => event.kind === "op" && event.op.type === "invoke" && event.op.process !== "nemesis",
    );
    return Math.round(traffic.length / operations.length) === count;
  },
  "sent-repeatedly": (claim, raw) => {
    const first = raw.message(claim, 0);
    const copies = raw.to(claim.to).filter((m) => m.src === claim.from && haveSamePayload(m, first));
    const span = raw.timeAt(copies.at(-1)?.sent ?? -1) - raw.timeAt(first.sent);
    return copies[0] === first && copies.length === claim.count && span === claim.time;
  },
  "received-repeatedly": (claim, raw) => {
    const first = raw.message(claim, 0);
    const copies = raw.to(first.src).filter((m) => !isClient(m.src) && haveSamePayload(m, first));
    return copies.flatMap(({ arrivals }) => arrivals).length === claim.count;
  },
  "operations-timed-out": ({ count }, raw) =>
    listCompletions(raw).filter(
      ({ op }) =>
        isDeepStrictEqual(op.error, keyword("net-timeout")) || op.exception?.message.includes("read timeout"),
    ).length === count,

  "type-never-answered": ({ request, answered }, raw) => {
    const hasReply = ({ src, body }: RawMessage) =>
      raw.to(src).some((reply) => reply.body.in_reply_to === body.msg_id);
    const findRequests = (type: string) =>
      raw.messages.filter((m) => isClient(m.src) && m.body.type === type && m.arrivals.length > 0);
    const ignored = findRequests(request);
    const served = findRequests(answered);
    return ignored.length > 0 && !ignored.some(hasReply) && served.length > 0 && served.every(hasReply);
  },
  "logged-then": ({ node, text }, raw) => readStderr(raw, node).some((line) => containsQuotation(line, text)),
  "still-logged": (claim, raw) => hasLoggedAfter(raw, claim.node, raw.message(claim, 0).arrived),
  "silent-since-duplicate": (claim, raw) => {
    const original = raw.message(claim, 0);
    const duplicate = raw.message(claim, 1);
    const sent = raw.messages.filter(({ src }) => src === claim.node);
    const lastArrival = duplicate.arrivals.at(-1) ?? -1;
    return (
      original.dest === claim.node &&
      duplicate.dest === claim.node &&
      original.arrived < lastArrival &&
      haveSamePayload(original, duplicate, ["type", "in_reply_to"]) &&
      sent.some(({ dest }) => isClient(dest)) &&
      sent.every((message) => raw.timeAt(message.sent) <= raw.timeAt(lastArrival) + 1e8) &&
      hasLoggedAfter(raw, claim.node, lastArrival)
    );
  },
};

/** Whether the claim's second message is the node's reply to its first. */
function isReply(claim: ReplyClaim, raw: RawTrace): boolean {
  const request = raw.message(claim, 0);
  const reply = raw.message(claim, 1);
  const isAddressed = reply.src === claim.node && reply.dest === request.src;
  return isAddressed && request.body.type === claim.type && reply.body.in_reply_to === request.body.msg_id;
}

function haveSamePayload(a: RawMessage, b: RawMessage, ignored: readonly string[] = []): boolean {
  const blanks = Object.fromEntries(["msg_id", ...ignored].map((name) => [name, null]));
  return isDeepStrictEqual({ ...a.body, ...blanks }, { ...b.body, ...blanks });
}

function readStderr(raw: RawTrace, node: string): readonly string[] {
  return raw.events.flatMap((event) => {
    if (event.kind === "log" && event.node === node) return [event.line];
    const hasExited = event.kind === "fault" && event.node === node;
    return hasExited && event.fault.fault === "exited" ? event.fault.stderr : [];
  });
}

function hasLoggedAfter(raw: RawTrace, node: string, traceIndex: number): boolean {
  return raw.events.slice(traceIndex).some((event) => event.kind === "log" && event.node === node);
}

/** A quotation that is not cut short must reach the end of the line, or of a quoted part of it. */
function containsQuotation(line: string, quotation: string): boolean {
  const words = line.trim().split(/\s+/).join(" ");
  if (quotation.endsWith("…")) return words.includes(quotation.slice(0, -1));
  return words.endsWith(quotation) || words.includes(`'${quotation}'`);
}

function isFollowedByNoDigit(line: string, text: string): boolean {
  const [, rest] = line.split(text);
  return rest !== undefined && !/^\d/.test(rest);
}
