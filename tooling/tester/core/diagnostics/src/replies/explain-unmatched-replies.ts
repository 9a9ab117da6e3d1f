/**
 * Explains replies that no client could match to a request. Checks `src` and `dest` first, and then
 * `in_reply_to`.
 */

import {
  bodyField,
  findUnmatchedReplies,
  printExactJson,
  type Run,
  typeOf,
  type UnmatchedReply,
} from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";

type Mismatch = Pick<CaseDraft, "headline" | "facts" | "advice">;

/** Limits a quoted `in_reply_to`, so that it fits into a headline. */
const MAX_QUOTED_WORDS = 3;

/** Returns one warning per node that sent unmatched replies. */
export function explainUnmatchedReplies(run: Run): readonly Finding[] {
  const explain = (unmatched: UnmatchedReply) => buildUnmatchedCase(run, unmatched);
  return buildFindingsByNode(
    run,
    "unheard-answer",
    "warning",
    findUnmatchedReplies(run),
    getReplier,
    explain,
  );
}

/** Returns the node that replied. This is `reply.src`, unless the node forgot to swap `src` and `dest`. */
function getReplier({ request, reply }: UnmatchedReply): string {
  return reply.src === request.src ? request.dest : reply.src;
}

function buildUnmatchedCase(run: Run, unmatched: UnmatchedReply): FindingCase {
  const { request, reply } = unmatched;
  const { src, dest, body } = reply;
  const isMisaddressed = dest !== request.src;
  const completion = [...run.operationEvents.values()].find(
    (event) => event.request === request.id && event.op.type !== "invoke",
  );
  const json = truncateLine(printExactJson({ src, dest, body }));
  return buildCase({
    ...(isMisaddressed ? describeWrongAddress(unmatched) : describeWrongInReplyTo(unmatched)),
    steps: listWitnessSteps(run, {
      messages: [request],
      symptom: reply,
      viewMessage: (message) => (message === reply ? { focus: { on: "in-reply-to", request } } : {}),
    }),
    at: reply.at,
    node: getReplier(unmatched),
    operations: completion === undefined ? [] : [completion.op.index],
    messages: [request.id, reply.id],
    details: [phrase("detail-message", { messageId: reply.id, json })],
  });
}

function describeWrongAddress({ request, reply }: UnmatchedReply): Mismatch {
  const node = request.dest;
  const headline =
    reply.src === node
      ? phrase("reply-misaddressed", { node, client: request.src, to: reply.dest })
      : phrase("reply-addresses-not-swapped", { node, type: typeOf(request) });
  return { headline, advice: [phrase("advice-swap-src-and-dest"), phrase("advice-client-drops-reply")] };
}

function describeWrongInReplyTo(unmatched: UnmatchedReply): Mismatch {
  const { msgId } = unmatched;
  return {
    headline: classifyInReplyTo(unmatched),
    facts: [phrase("request-has-msg-id", { msgId })],
    advice: phrase("advice-client-drops-reply"),
  };
}

function classifyInReplyTo({ request, reply, msgId }: UnmatchedReply): HeadlinePhrase {
  const exchange = { node: reply.src, type: typeOf(request) };
  const inReplyTo = bodyField(reply, "in_reply_to");
  if (inReplyTo === undefined) return phrase("in-reply-to-missing", exchange);

  const excerpt = firstWords(printExactJson(inReplyTo), MAX_QUOTED_WORDS);
  const isIdAsString = typeof inReplyTo === "string" && Number(inReplyTo) === msgId;
  return phrase(isIdAsString ? "in-reply-to-is-string" : "in-reply-to-wrong", { ...exchange, excerpt });
}
