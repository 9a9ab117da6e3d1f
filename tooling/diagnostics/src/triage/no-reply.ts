/**
 * A first question: does a running node fail to reply? Maelstrom's results cannot tell that from slowness.
 *
 * unanswered-requests.ts finds the requests for which only their node can be to blame. There are two
 * patterns:
 *
 *     a silence (`unresponsive`)      the node replies to nothing from some point on
 *     a skip (`unanswered`)           it leaves out a request, and replies to later ones
 *
 * The headline names the pattern, or the type of request if that is never answered (unanswered-types.ts). The
 * reason is the best evidence of what the node did instead (no-reply-evidence.ts, retry-loop.ts).
 */

import { type ClientRequest, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, buildFindingsByNode, type FindingCase } from "../finding/build-findings.ts";
import { quoteLastStderrLines } from "../finding/stderr.ts";
import type { Finding } from "../finding.ts";
import { findUnansweredCall } from "../replies/failed-operation.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { messageStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { mayBeDueToStall } from "./busy-machine.ts";
import {
  describeActivity,
  describeLogs,
  type Evidence,
  findBlockedHandler,
  findErrorAfterRequest,
  findErrorBeforeSilence,
  findLeakedLock,
  quoteLogsAbout,
} from "./no-reply-evidence.ts";
import { findRetryLoop } from "./retry-loop.ts";
import { findSilences, findSkippedRequests, type Silence } from "./unanswered-requests.ts";
import { findTypePattern } from "./unanswered-types.ts";

/** After a stall of the machine this long, a single missing reply proves nothing. */
const MAX_HARMLESS_STALL_NS: Nanoseconds = 1e9;

/** A silent node may leave thousands of requests unanswered. The finding links to the first few. */
const MAX_LISTED_REQUESTS = 5;

/** Claims about the fate of one request, which say nothing about the node's other handlers. */
const HANDLER_FAILURES: ReadonlySet<Claim["kind"]> = new Set([
  "logged-then",
  "read-missing-key-repeatedly",
  "cas-retried-without-read",
]);

/** @param lateness the longest delay of the workbench's own timers */
export function explainMissingReplies(run: Run, lateness: Nanoseconds = 0): readonly Finding[] {
  const end = run.events.at(-1)?.at ?? 0;
  const silences = findSilences(run).filter(({ first }) => !mayBeDueToStall(end - first.at, lateness));
  const allSkipped = lateness < MAX_HARMLESS_STALL_NS ? findSkippedRequests(run) : [];
  const skipped = allSkipped.filter(({ at, until }) => !mayBeDueToStall(until - at, lateness));
  const nodeOf = ({ node }: ClientRequest) => node;
  return [
    ...silences.flatMap((silence) =>
      buildFindings(run, "unresponsive", "warning", [explainSilence(run, silence, end)]),
    ),
    ...buildFindingsByNode(run, "unanswered", "warning", skipped, nodeOf, (request) =>
      explainSkip(run, request),
    ),
  ];
}

function explainSilence(run: Run, silence: Silence, end: Nanoseconds): FindingCase {
  const { node, first, requests } = silence;
  const { request, at } = first;
  const pattern = findTypePattern(run, first);
  // The node's own words come first, then its messages, and last what can be said of any silent node.
  const evidence: Evidence =
    findErrorAfterRequest(run, first) ??
    findErrorBeforeSilence(run, silence) ??
    findRetryLoop(run, request, end) ??
    pattern?.evidence ??
    findLeakedLock(run, silence) ??
    describeActivity(run, first, end);
  const sentence = phrase("step-still-silent", { node });
  return buildCase({
    headline: pattern?.headline ?? describeSilence(silence, evidence),
    claims: evidence.claims,
    advice: evidence.advice,
    steps: [
      ...showMessages(run, request, evidence),
      { role: "silence", phrase: sentence, at: end, node, isWrong: true, isGuilty: true },
    ],
    details: evidence.quotes ?? quoteLastStderrLines(run, node, end),
    at,
    node,
    operations: [],
    messages: requests.slice(0, MAX_LISTED_REQUESTS).map(({ request: { id } }) => id),
  });
}

function describeSilence({ node, lastReply, first, requests }: Silence, { claims }: Evidence): Claim {
  // If one handler failed and no other request came, the node may well have been able to serve others.
  const isOneHandler = requests.length === 1 && claims.some(({ kind }) => HANDLER_FAILURES.has(kind));
  if (isOneHandler) {
    const { id, src: client } = first.request;
    return { kind: "request-unanswered", node, type: typeOf(first.request), client, messages: [id] };
  }
  if (lastReply === null) return { kind: "never-replied", node };
  return { kind: "stopped-replying", node, count: requests.length };
}

function explainSkip(run: Run, skipped: ClientRequest): FindingCase {
  const { node, request, at, until } = skipped;
  const client = request.src;
  const pattern = findTypePattern(run, skipped);
  const evidence: Evidence =
    findErrorAfterRequest(run, skipped) ??
    findRetryLoop(run, request, until) ??
    pattern?.evidence ??
    findUnansweredCall(run, request, until) ??
    findBlockedHandler(run, skipped) ??
    describeLogs(run, skipped);
  const skip: Claim = {
    kind: "request-skipped",
    node,
    type: typeOf(request),
    client,
    messages: [request.id],
  };
  const sentence = phrase("step-gives-up", { client });
  return buildCase({
    headline: pattern?.headline ?? skip,
    claims: evidence.claims,
    advice: evidence.advice,
    steps: [
      ...showMessages(run, request, evidence),
      { role: "silence", phrase: sentence, at: until, node, isWrong: true, isGuilty: true },
    ],
    details: evidence.quotes ?? quoteLogsAbout(run, skipped),
    label: phrase("label-request", { client, at: request.at }),
    at,
    node,
    operations: [],
    messages: [request.id],
  });
}

function showMessages(run: Run, request: SendEvent, { claims, steps }: Evidence): readonly Step[] {
  if (steps !== undefined) return [messageStep(run, request), ...steps];
  const shown = [messageStep(run, request)];
  for (const id of claims.flatMap(({ messages = [] }) => messages)) {
    const message = run.messages.get(id);
    if (message !== undefined && message !== request) shown.push(quotedStep(run, message));
  }
  return shown;
}
