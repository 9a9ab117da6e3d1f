/** An answer to a client that did not wait for it: it had left, or had never asked. */
import {
  clientRequests,
  findLateRequest,
  findUnrequestedReplyType,
  isLateReplyTo,
  type Run,
  typeOf,
} from "@gossip-glomers/checkers";
import type { NodeFaultEvent } from "@gossip-glomers/history";
import { findCasContention, findUnansweredCall } from "../answers/failed-operation.ts";
import type { ClaimedCase } from "../finding/build-case.ts";
import { messageStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";

/** A node that answers whoever sent `init`, or a client's name that it keeps in one variable. */
const SWAP = phrase("advice-answer-src-of-each-request");
const IN_TIME = phrase("advice-answer-in-time");

export function tellLateReply(run: Run, event: NodeFaultEvent): ClaimedCase {
  const { node, at, fault } = event;
  const { client, line } = fault.fault === "late-reply" ? fault : { client: "", line: "" };
  const late = { role: "answer", at, node, isWrong: true, isGuilty: true } as const;
  const details = [phrase("detail-output", { stream: "stdout", line })];
  const type = findUnrequestedReplyType(run, event);
  if (type !== null) {
    const own = clientRequests(run).filter((one) => one.node === node && one.at < at);
    // Every client counts its requests for itself, so that several may have the same number.
    const meant = own
      .filter((one) => `${typeOf(one.request)}_ok` === type && isLateReplyTo(event, one.request))
      .at(-1);
    const sent = own.find(({ request }) => request.src === client)?.request;
    return {
      headline: { kind: "never-asked", node, client, type },
      advice: SWAP,
      steps: [
        ...[sent, meant?.request].flatMap((request) => (request ? messageStep(run, request) : [])),
        { ...late, phrase: phrase("step-answers-client", { node, client }) },
      ],
      messages: meant === undefined ? [] : [meant.request.id],
      details,
    };
  }
  const asked = findLateRequest(run, event);
  if (asked === undefined)
    return {
      headline: { kind: "came-when-it-had-left", node, client },
      advice: IN_TIME,
      steps: [{ ...late, phrase: phrase("step-answers-departed-client", { node, client }) }],
      details,
    };
  const { request, until } = asked;
  const time = at - request.at;
  const errand = findUnansweredCall(run, request, at);
  const left: Claim = { kind: "left-after", client, time: until - request.at };
  return {
    headline: { kind: "took-too-long", node, time, type: typeOf(request), messages: [request.id] },
    claims: [
      ...(until < Number.POSITIVE_INFINITY ? [left] : []),
      ...((errand ?? findCasContention(run, request, at))?.claims ?? []),
    ],
    advice: IN_TIME,
    steps: [
      messageStep(run, request),
      ...(errand?.steps ?? []).map((step) => ({ ...step, isGuilty: false })),
      { ...late, phrase: phrase("step-answers-late", { node, time }) },
    ],
    details,
    messages: [request.id],
  };
}
