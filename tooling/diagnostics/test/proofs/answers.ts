/** Checks of what is claimed of how nodes answer their clients. */

import type { Operation, OperationEvent } from "@gossip-glomers/history";
import { errorDefinition } from "@gossip-glomers/protocol";
import type { ANSWER_CLAIMS } from "../../src/answers/claims.ts";
import type { ErrorReply } from "../../src/exceptions/client-failure.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import { truncateLine } from "../../src/wording/excerpts.ts";
import type { Phrase } from "../../src/wording/phrase.ts";
import type { ProofsOf } from "./proof.ts";
import { exempting } from "./proof.ts";
import {
  isQuotationOf,
  listCompletions,
  type RawMessage,
  type RawTrace,
  toJson as textOf,
} from "./raw-trace.ts";

const byId = (raw: RawTrace, id: number | undefined): RawMessage | undefined =>
  raw.messages.find((one) => one.id === id);
/** Whether an operation ended so, and who answered it or was asked. */
const isEnded = (
  raw: RawTrace,
  node: string | undefined,
  isSo: (event: OperationEvent, reply: RawMessage | undefined) => boolean,
): boolean =>
  listCompletions(raw).some((event) => {
    const reply = byId(raw, event.reply);
    return (reply?.src ?? event.node) === node && isSo(event, reply);
  });
const isFrom = (message: Pick<RawMessage, "src" | "dest">, src: string, dest: string): boolean =>
  message.src === src && message.dest === dest;

const NOT_WORDED = "The sentence does not depend on it.";

export const ANSWER_PROOFS: ProofsOf<typeof ANSWER_CLAIMS> = {
  "never-succeeded": ({ name, times }, raw) => {
    const all = listCompletions(raw).filter(({ op }) => op.f === name);
    return all.length === times && all.every(({ op }) => op.type !== "ok");
  },
  "too-few-succeeded": ({ times, of, share }, raw) => {
    const begun = raw.events.filter(
      (event) => event.kind === "op" && event.op.type === "invoke" && event.op.process !== "nemesis",
    );
    return (
      (of - times) / of < share &&
      share <= 1 &&
      begun.length === of &&
      listCompletions(raw).filter(({ op }) => op.type === "ok").length === of - times
    );
  },
  "first-to-fail": ({ type, node }, raw) =>
    listCompletions(raw).find(({ op }) => op.type !== "ok" && op.f === type)?.node === node,
  "call-unanswered": (claim, raw) => {
    const { node, callee, type, outcome, reason } = claim;
    const [question, last] = [raw.message(claim, 0), raw.message(claim, -1)];
    const reply = raw.replyTo(question);
    const drops = raw.events.flatMap((event) =>
      event.kind === "drop" && event.id === last.id ? event.reason : [],
    );
    return (
      isFrom(question, node, callee) &&
      type === (question.body.type ?? "") &&
      (reason === null ? drops.length === 0 : drops.includes(reason)) &&
      {
        "request-lost": question.arrived === Number.POSITIVE_INFINITY,
        "reply-lost": last === reply,
        // It may come when the client has left.
        "no-reply": listCompletions(raw).some(
          ({ op, reply: own }) => own === undefined && op.time <= raw.timeAt(reply?.arrived ?? -1),
        ),
      }[outcome]
    );
  },
  "was-down": ({ node }, raw) =>
    raw.events.some(
      (event) => event.kind === "drop" && event.reason === "down" && byId(raw, event.id)?.dest === node,
    ),
  "was-paused": ({ node, at }, raw) =>
    raw.events.some(
      (event) =>
        event.kind === "op" &&
        event.op.f === "pause" &&
        event.at === at &&
        event.op.value instanceof Map &&
        event.op.value.has(node),
    ),
  "replied-with-failure": exempting(
    { "outcome.params.isAbridged": NOT_WORDED },
    ({ node, outcome }: ClaimOf<"replied-with-failure">, raw) =>
      isEnded(raw, node, ({ op }, reply) => op.type !== "ok" && describesFailure(outcome, op, reply)),
  ),
  "gave-no-reason": ({ node }, raw) =>
    isEnded(raw, node, ({ op }) => op.type === "fail" && !Array.isArray(op.error)),
  "gave-no-answer": ({ node }, raw) => isEnded(raw, node, (_, reply) => reply === undefined),

  "has-another-name": (claim, raw) => {
    const [init, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    const isInit = init.dest === claim.node && init.body.type === "init" && answer.dest === init.src;
    return isInit && answer.src === claim.text && claim.text !== claim.node;
  },
  "did-not-swap": (claim, raw) => {
    const [request, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    return request.dest === claim.node && request.body.type === claim.type && answer.src !== claim.node;
  },
  "sent-it-to-another": (claim, raw) => {
    const [request, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    return (
      isFrom(request, claim.client, claim.node) &&
      isFrom(answer, claim.node, claim.to) &&
      claim.to !== claim.client &&
      answer.body.in_reply_to === request.body.msg_id
    );
  },
  "answered-nothing": (claim, raw) =>
    raw.message(claim, 1).body.in_reply_to === undefined && isPair(claim, raw),
  "answered-a-text": (claim, raw) =>
    typeof raw.message(claim, 1).body.in_reply_to === "string" &&
    quotesInReplyTo(claim, raw) &&
    isPair(claim, raw),
  "answered-another": (claim, raw) =>
    raw.message(claim, 1).body.in_reply_to !== raw.message(claim, 0).body.msg_id &&
    quotesInReplyTo(claim, raw) &&
    isPair(claim, raw),
  "has-msg-id": (claim, raw) => raw.message(claim, 0).body.msg_id === claim.number,
  "has-it-itself": (claim, raw) => {
    const { msg_id, in_reply_to } = raw.message(claim, 0).body;
    return msg_id === claim.number && in_reply_to === claim.number;
  },
  "client-reported": wasReported,
  "answered-too-late": ({ node, type, time }, raw) =>
    isEnded(raw, node, ({ op, reply }) => {
      const begun = raw.events.findLast(
        (event) => event.kind === "op" && event.op.process === op.process && event.op.index < op.index,
      );
      return reply === undefined && op.f === type && op.time - (begun?.at ?? 0) === time;
    }),
  "answered-with-an-error": exempting(
    { "error.isAbridged": NOT_WORDED },
    ({ node, type, error }: ClaimOf<"answered-with-an-error">, raw) =>
      isEnded(raw, node, ({ op }, reply) => op.f === type && quotesError(error, reply)),
  ),
  "met-an-error": ({ node, type }, raw) =>
    isEnded(raw, node, ({ op }) => op.f === type && op.exception !== undefined),
  "refused-many-cas": (claim, raw) => {
    const codes = answersTo(claim, raw).flatMap(({ body }) => (body.type === "error" ? body.code : []));
    return (
      codes.length >= claim.count &&
      claim.isMissing === codes.slice(0, claim.count).every((code) => code === 20)
    );
  },
  "error-without-a-code": (claim, raw) =>
    isError(claim, raw) && raw.message(claim, 0).body.code === undefined,
  "code-is-unknown": (claim, raw) => {
    const { code } = raw.message(claim, 0).body;
    // A number with a point is an object in a trace.
    const isSame = Number(claim.text) === Number(code?.value ?? code);
    return isError(claim, raw) && (isSame || isQuotationOf(claim.text, String(code)));
  },

  "listed-stale-commit": (claim, raw) => {
    const commit = raw.message(claim, 0);
    const acknowledgement = raw.message(claim, 1);
    const listing = raw.message(claim, 3);
    const age = raw.timeAt(raw.message(claim, 2).sent) - raw.timeAt(acknowledgement.sent);
    return (
      listing.src === claim.node &&
      commit.body.offsets[claim.key] === claim.number &&
      (listing.body.offsets[claim.key] ?? null) === claim.listed &&
      age === claim.time
    );
  },
  "acknowledged-commit": (claim, raw) => {
    const { src, body } = raw.message(claim, 1);
    return src === claim.node && body.type === "commit_offsets_ok";
  },
  "forgot-a-commit": (claim, raw) => {
    const [commit, listing] = [raw.message(claim, 0), raw.message(claim, 3)];
    const isForgotten = ([key, offset]: readonly [string, unknown]) =>
      isQuotationOf(claim.key, key) &&
      offset === claim.number &&
      !((listing.body.offsets[key] ?? -1) >= claim.number);
    return listing.src === claim.node && Object.entries(commit.body.offsets).some(isForgotten);
  },
};

function describesFailure(outcome: Phrase, op: Operation, reply: RawMessage | undefined): boolean {
  const [name, text] = Array.isArray(op.error) ? op.error : [];
  switch (outcome.id) {
    case "outcome-error-reply":
      return quotesError(outcome.params, reply);
    case "outcome-error-text":
      return typeof text === "string" && outcome.params.text === truncateLine(text);
    case "outcome-error-name":
      return outcome.params.error === name?.name;
    case "outcome-malformed-reply":
    case "outcome-unusable-reply":
      return op.exception !== undefined;
    default:
      return false;
  }
}

function quotesError({ code, name, text }: ErrorReply, reply: RawMessage | undefined): boolean {
  if (reply?.body.type !== "error" || code !== String(reply.body.code)) return false;
  const isNamed = name === null || name === errorDefinition(reply.body.code).name;
  return isNamed && (text === null || isQuotationOf(text, String(reply.body.text)));
}

function quotesInReplyTo(
  claim: { readonly text: string; readonly messages?: readonly number[] },
  raw: RawTrace,
): boolean {
  return isQuotationOf(claim.text, textOf(raw.message(claim, 1).body.in_reply_to));
}

/** Whether the second message of a claim went back to who had sent the first. */
function isPair(
  claim: { readonly node: string; readonly type: string; readonly messages?: readonly number[] },
  raw: RawTrace,
): boolean {
  const [request, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
  return isFrom(answer, claim.node, request.src) && request.body.type === claim.type;
}

function isError(
  claim: { readonly node: string; readonly messages?: readonly number[] },
  raw: RawTrace,
): boolean {
  const { src, body } = raw.message(claim, 0);
  return src === claim.node && body.type === "error";
}

/** What a service answered a node after the request that a claim is about. */
function answersTo(
  claim: { readonly node: string; readonly service: string; readonly messages?: readonly number[] },
  raw: RawTrace,
) {
  const request = raw.message(claim, 0);
  return raw.messages.filter(
    ({ src, dest, arrived }) => src === claim.service && dest === claim.node && arrived > request.arrived,
  );
}

function wasReported(
  { node, text }: { readonly node: string; readonly text: string },
  raw: RawTrace,
): boolean {
  // "must be an array" for "/value in the body must be array"
  const wordsOf = (some: string) => some.toLowerCase().replace(/^is |…$|\ban? /g, "");
  const words = wordsOf(text);
  return words !== "" && isEnded(raw, node, ({ op }) => wordsOf(op.exception?.message ?? "").includes(words));
}
