/**
 * Detects a node that replies twice to one request.
 *
 *     c1 → n0   cas      msg_id 4
 *     n0 → c1   error    in_reply_to 4
 *     n0 → c1   cas_ok   in_reply_to 4
 *
 * The client drops the second reply, so the history shows only the first. Usually the handler sent an error
 * and then kept running. It therefore changed the state, while the client believes that nothing changed.
 *
 * The client that sends `init` disconnects after the first reply. A second reply after that makes Maelstrom
 * ignore the node.
 */

import { findLateRequest } from "@gossip-glomers/checkers";
import {
  bodyField,
  clientRequests,
  findUnmatchedReplies,
  isClient,
  isService,
  MessageIndex,
  type NodeFaultEvent,
  perRun,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import type { Step } from "../finding/story.ts";
import type { OwnTraits } from "../finding/traits.ts";
import { focusStep } from "../steps/focus.ts";
import { messageStep } from "../steps/steps.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { quoteReply } from "./malformed-reply.ts";

interface DuplicateReply {
  readonly request: SendEvent;
  readonly first: SendEvent;
  /**
   * If the client had already disconnected, the second reply never enters the network, and is recorded as a
   * fault event.
   */
  readonly second: SendEvent | NodeFaultEvent;
}

/**
 * @param mutesNodes whether the run followed Maelstrom's rule of ignoring a node once it replies to a
 * disconnected client
 */
export function explainDuplicateReplies(run: Run, mutesNodes = false): readonly Finding[] {
  // Show harmful duplicates before mere repetitions.
  const isHarmful = (duplicate: DuplicateReply) =>
    isContradictory(duplicate) || (mutesNodes && duplicate.second.kind === "fault");
  const duplicates = findDuplicateReplies(run).toSorted(
    (a, b) => Number(isHarmful(b)) - Number(isHarmful(a)),
  );
  const getNode = ({ request }: DuplicateReply) => request.dest;
  return buildFindingsByNode(run, "duplicate-reply", "warning", duplicates, getNode, (duplicate) =>
    explainDuplicate(run, duplicate, mutesNodes),
  );
}

const findDuplicateReplies: (run: Run) => readonly DuplicateReply[] = perRun((run) => {
  const duplicates = findDeliveredDuplicates(run);
  // Also search the faults. If the client had already disconnected, the second reply is recorded as a
  // `late-reply` fault.
  for (const fault of run.nodeFaults) {
    const request = findLateRequest(run, fault)?.request;
    const first = request === undefined ? undefined : MessageIndex.of(run).replyTo(request);
    if (request !== undefined && first !== undefined) duplicates.push({ request, first, second: fault });
  }
  return duplicates;
});

/** Whether one reply reports success and the other an error. */
function isContradictory({ first, second }: DuplicateReply): boolean {
  return second.kind === "send" && (typeOf(first) === "error") !== (typeOf(second) === "error");
}

/**
 * Finds duplicate replies from the node that the client contacted. Ignores other nodes: if the network
 * duplicates a forwarded request, a correct leader may reply twice on a follower's behalf.
 */
function findDeliveredDuplicates(run: Run): DuplicateReply[] {
  if (areRepliesInOrder(run)) return [];
  const messageIndex = MessageIndex.of(run);
  const duplicates: DuplicateReply[] = [];
  for (const second of run.messages.values()) {
    const request = isClient(second.dest) ? messageIndex.requestOf(second) : undefined;
    const first = request && messageIndex.replyTo(request);
    if (request === undefined || first === undefined) continue;
    if (first.id < second.id) duplicates.push({ request, first, second });
  }
  return duplicates.filter((duplicate) => !mayBeMisaddressed(run, duplicate));
}

/**
 * A quick check that rules out duplicates without the cost of building the message index. True if every message to
 * a client is a node's reply, and each client sees increasing `in_reply_to` values.
 */
function areRepliesInOrder(run: Run): boolean {
  const latestIdByClient = new Map<string, number>();
  for (const message of run.messages.values()) {
    if (!isClient(message.dest)) continue;
    const id = bodyField(message, "in_reply_to");
    const latestId = latestIdByClient.get(message.dest) ?? Number.NEGATIVE_INFINITY;
    if (typeof id !== "number" || id <= latestId || isService(message.src)) return false;
    latestIdByClient.set(message.dest, id);
  }
  return true;
}

/**
 * Whether the second reply may be meant for another, unanswered request, but has the wrong id or receiver.
 */
function mayBeMisaddressed(run: Run, { request, second }: DuplicateReply): boolean {
  if (findUnmatchedReplies(run).some(({ reply }) => reply === second)) return true;
  // Different clients can use the same `msg_id`, so the reply may be meant for another client whose request
  // timed out.
  const msgId = bodyField(request, "msg_id");
  return findTimedOutRequests(run)
    .filter(({ node, at, until }) => node === request.dest && at <= second.at && second.at <= until)
    .some((other) => other.request !== request && bodyField(other.request, "msg_id") === msgId);
}

const findTimedOutRequests = perRun((run: Run) =>
  clientRequests(run).filter((request) => request.hasTimedOut),
);

function explainDuplicate(run: Run, duplicate: DuplicateReply, mutesNodes: boolean): FindingCase {
  const { request, first, second } = duplicate;
  const node = request.dest;
  const facts: Phrase[] = [];
  const advice: Phrase[] = [];
  const isInit = typeOf(request) === "init";
  const isMuted = mutesNodes && second.kind === "fault";
  if (isMuted) advice.push(phrase("advice-second-reply-has-muted"));
  else if (isInit || second.kind === "fault") advice.push(phrase("advice-second-reply-may-mute"));
  else advice.push(phrase("advice-client-keeps-first-reply"));
  if (isInit) advice.push(phrase("advice-library-answers-init"));
  if (typeOf(first) === "error" && isContradictory(duplicate)) {
    facts.push(phrase("succeeded-after-error", { node }));
  }
  return buildCase({
    headline: phrase("replied-twice", { node, type: typeOf(request), client: request.src }),
    facts,
    advice,
    steps: listWitnessSteps(run, {
      messages: [request, first],
      symptom: createSecondReplyStep(run, node, second),
    }),
    details: [quoteReply(first), ...quoteSecondReply(second)],
    traits: isMuted ? { reach: "delays", explainsWait: true } : findReach(duplicate),
    at: first.at,
    node,
  });
}

/**
 * Contradictory replies can cause any anomaly, because the history records a success as a failure, or the
 * reverse.
 */
function findReach(duplicate: DuplicateReply): OwnTraits | undefined {
  return isContradictory(duplicate) ? { reach: "anything" } : undefined;
}

function createSecondReplyStep(run: Run, node: string, second: DuplicateReply["second"]): Step {
  if (second.kind === "send") return focusStep(run, messageStep(run, second), { on: "second-reply" });
  return { role: "answer", phrase: phrase("step-replies-again", { node }), at: second.at, node };
}

function quoteSecondReply(second: DuplicateReply["second"]): readonly Phrase[] {
  if (second.kind === "send") return [quoteReply(second)];
  const { fault } = second;
  return "line" in fault ? [phrase("detail-output", { stream: "stdout", line: fault.line })] : [];
}
