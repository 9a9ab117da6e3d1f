/**
 * Explains a reply that no client was waiting for. Either it was too slow, or it went to the wrong client:
 *
 *     c1 → n0   add                        c0 → n0   init
 *     (c1 times out, and leaves)           c1 → n0   echo
 *     n0 → c1   add_ok                     n0 → c0   echo_ok
 *
 * The host records both as a `late-reply` fault, because the receiver no longer exists.
 */
import { findLateRequest, findUnrequestedReplyType, isLateReplyTo } from "@gossip-glomers/checkers";
import {
  type ClientRequest,
  clientRequests,
  isInForce,
  listCrashes,
  type NodeFault,
  type NodeFaultEvent,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import type { Step } from "../finding/story.ts";
import { NODE_MISTAKE } from "../finding/traits.ts";
import { findUnansweredCall } from "../replies/failed-operation.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

type LateReply = Extract<NodeFault, { fault: "late-reply" }>;

const REPLY_IN_TIME = phrase("advice-answer-in-time");

export function explainLateReply(run: Run, event: NodeFaultEvent, { client, line }: LateReply): CaseDraft {
  const { node } = event;
  const details = line === "" ? [] : [phrase("detail-output", { stream: "stdout", line })];
  const replyType = findUnrequestedReplyType(run, event);
  if (replyType !== null) return { ...explainUnrequestedReply(run, event, client, replyType), details };
  const request = findLateRequest(run, event);
  if (request !== undefined) return { ...explainSlowReply(run, event, request), details };
  return {
    headline: phrase("reply-to-closed-client", { node, client }),
    advice: REPLY_IN_TIME,
    steps: drawReply(run, [], event, phrase("step-answers-departed-client", { node, client })),
    details,
  };
}

/**
 * Explains a reply sent to the wrong client. Usually the node addresses all replies to one client, such as
 * the sender of `init`.
 */
function explainUnrequestedReply(run: Run, event: NodeFaultEvent, client: string, type: string): CaseDraft {
  const { node, at } = event;
  const received = clientRequests(run)
    .filter((candidate) => candidate.node === node && candidate.at < at)
    .map(({ request }) => request);
  // Requests from different clients can share a msg_id. The node most likely meant the latest match.
  const intended = received.findLast(
    (request) => `${typeOf(request)}_ok` === type && isLateReplyTo(event, request),
  );
  const firstFromClient = received.find(({ src }) => src === client);
  const requests = [firstFromClient, intended].filter((request) => request !== undefined);
  return {
    headline: phrase("reply-unrequested", { node, client, type }),
    advice: phrase("advice-answer-src-of-each-request"),
    steps: drawReply(run, requests, event, phrase("step-answers-client", { node, client })),
    messages: intended === undefined ? [] : [intended.id],
    // A reply to a client that never asked is misaddressed rather than late.
    traits: { ...NODE_MISTAKE, question: "bad-output", absence: null },
  };
}

function explainSlowReply(run: Run, event: NodeFaultEvent, { request, until }: ClientRequest): CaseDraft {
  const { node, at } = event;
  const latency = at - request.at;
  const delay = findUnansweredCall(run, request, at);
  const facts: Phrase[] = [];
  let wasQueued = false;
  if (until < Number.POSITIVE_INFINITY) {
    const timeout = until - request.at;
    facts.push(phrase("client-timed-out", { client: request.src, timeout }));
    // If the node would have replied in time without the request's network delay, mention that delay.
    const arrivedAt = run.deliveries.get(request.id);
    if (arrivedAt !== undefined && at - arrivedAt < timeout) {
      // Maelstrom's main branch delivers a killed node's queued requests after the restart, however old.
      wasQueued = listCrashes(run, node).some((crash) => isInForce(crash, request.at));
      const wait = { node, transit: arrivedAt - request.at, handling: at - arrivedAt };
      facts.push(phrase(wasQueued ? "request-queued" : "request-delayed", wait));
    }
  }
  facts.push(...(delay?.facts ?? []));
  return {
    headline: phrase("reply-late", { node, type: typeOf(request), latency, ...(wasQueued && { wasQueued }) }),
    facts,
    advice: wasQueued ? phrase("advice-old-request-mutes-node") : REPLY_IN_TIME,
    steps: drawReply(
      run,
      [request, ...(delay?.cited ?? [])],
      event,
      wasQueued
        ? phrase("step-answers-departed-client", { node, client: request.src })
        : phrase("step-answers-late", { node, latency }),
    ),
    messages: [request.id],
  };
}

/** The reply never entered the network, so its step has no message. */
function drawReply(
  run: Run,
  messages: readonly SendEvent[],
  { node, at }: NodeFaultEvent,
  description: Phrase,
): readonly Step[] {
  return listWitnessSteps(run, { messages, symptom: { role: "answer", phrase: description, at, node } });
}
