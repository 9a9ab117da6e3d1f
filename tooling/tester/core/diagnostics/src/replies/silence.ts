/**
 * Explains an unanswered request by showing the last related message that the node handled, and what it then
 * failed to do.
 *
 *     c1 → n2       add
 *     n2 → seq-kv   cas
 *     seq-kv → n2   error 22     (marked: n2 sends nothing more for that add)
 *
 * If the node looped forever instead, the story shows one iteration. The analysis uses only messages, so it
 * works for any language, in real or virtual time.
 */
import {
  bodyField,
  clientRequests,
  findOutcome,
  hasReturned,
  isClient,
  listSentBeforeNextInput,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import { attributeCalls, listLastExchanges, traceCalls } from "../evidence/request-trail.ts";
import { findRepeatedCall, identifyCall } from "../evidence/retries.ts";
import type { Cause } from "../finding/cause.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { describeUnansweredCall, hangsEvenIfCallsReturn } from "./failed-operation.ts";

/**
 * Explains why the request got no reply. The caller should highlight the last message in the returned `cited`
 * list. There are no cited messages if the request led to no further traffic.
 */
export function explainUnanswered(run: Run, request: SendEvent): Cause {
  const messageIndex = MessageIndex.of(run);
  const timeout = clientRequests(run).find((asked) => asked.request === request)?.until;
  const until = Math.min(timeout ?? Number.POSITIVE_INFINITY, run.events.at(-1)?.at ?? 0);
  const calls = traceCalls(run, request, until);
  const repeated = findRepeatedCall(run, request, calls, until);
  if (repeated !== undefined) return explainLoop(run, request, calls, repeated);
  // Treat the node as still active if it made a call in the second half of the client's wait.
  if (calls.some(({ at }) => at > (request.at + until) / 2))
    return { facts: [], cited: listLastExchanges(run, calls) };

  const pending = calls.findLast(
    (call) => messageIndex.isRequest(call) && !hasReturned(findOutcome(run, call, until)),
  );
  if (pending !== undefined) {
    const outcome = findOutcome(run, pending, until);
    const call = describeUnansweredCall(pending, outcome);
    if (hangsEvenIfCallsReturn(run, request, call)) return { facts: [] };
    return { ...call, endsInSilence: outcome.kind === "unanswered" };
  }

  return explainSilenceAfterReply(run, request, calls, until);
}

/** Explains a node that stopped working on `request`, although none of its calls was still pending. */
function explainSilenceAfterReply(
  run: Run,
  request: SendEvent,
  calls: readonly SendEvent[],
  until: Nanoseconds,
): Cause {
  const messageIndex = MessageIndex.of(run);
  const replies = calls
    .flatMap((call) => messageIndex.replyTo(call) ?? [])
    .filter(({ id }) => run.deliveries.has(id));
  const last = replies
    .sort((a, b) => messageIndex.arrivalPosition(a) - messageIndex.arrivalPosition(b))
    .at(-1);
  const call = last && messageIndex.requestOf(last);
  if (last === undefined || call === undefined) return { facts: [] };
  const cited = [...listLastExchanges(run, calls), last];
  // If the call had a wrong `src`, its reply went to another node. Do not blame the caller for ignoring that
  // reply.
  if (last.dest !== senderOf(call)) return { facts: [], cited };
  // Before calling the node silent, check whether it sent anything between `last` and its next input. `calls`
  // is incomplete, because `traceCalls` finds only requests, and misses late ones.
  if (listSentBeforeNextInput(run, last).length > 0) return { facts: [], cited, endsInSilence: true };
  const fact = phrase("silent-after-reply", {
    ...describeCall(call),
    isRefused: typeOf(last) === "error",
    request: hasStoppedWorkAfter(run, last, until) ? typeOf(request) : null,
  });
  return {
    facts: [fact, ...noteAllRepliesIgnored(run, last)],
    cited,
    endsInSilence: true,
  };
}

function describeCall(call: SendEvent) {
  return { node: senderOf(call), callee: call.dest, type: typeOf(call) };
}

/**
 * Whether the node seems to have stopped working on the request after `input`. We try to pair each later
 * outgoing message with a separate, newer input. If all can be paired, we assume that none was for the
 * request.
 */
function hasStoppedWorkAfter(run: Run, input: SendEvent, until: Nanoseconds): boolean {
  const messageIndex = MessageIndex.of(run);
  const start = messageIndex.arrivalPosition(input) + 1;
  const end = messageIndex.positionAt(until + 1);
  const inputs = messageIndex.deliveriesBetween(input.dest, start, end);
  return messageIndex
    .sentBetween(input.dest, start, end)
    .every((message, index) => (inputs[index]?.position ?? end) < messageIndex.sendPosition(message));
}

/**
 * Adds a note if the nodes ignored every reply from the callee. In that case, the program probably never
 * reads replies at all, whatever their type.
 */
function noteAllRepliesIgnored(run: Run, reply: SendEvent): readonly Phrase[] {
  const messageIndex = MessageIndex.of(run);
  const replies = messageIndex
    .sentBy(senderOf(reply))
    .filter((other) => !isClient(other.dest) && run.deliveries.has(other.id) && messageIndex.isReply(other));
  const isIgnored = (other: SendEvent) => listSentBeforeNextInput(run, other).length === 0;
  if (replies.length < 2 || !replies.every(isIgnored)) return [];
  return [phrase("silent-after-every-reply", { callee: senderOf(reply), count: replies.length })];
}

/**
 * Explains a retry loop by showing its first iteration. The iteration ends at the first call that matches
 * `last`.
 */
function explainLoop(run: Run, request: SendEvent, calls: readonly SendEvent[], last: SendEvent): Cause {
  const messageIndex = MessageIndex.of(run);
  const isSame = (call: SendEvent) => identifyCall(call) === identifyCall(last);
  const iteration = calls.slice(0, calls.findIndex(isSame) + 1);
  const first = iteration.at(-1) ?? last;
  const requestByCall = attributeCalls(run, request.dest);
  const copies = messageIndex
    .sentBy(request.dest)
    .filter(
      (call) => call.id >= first.id && isSame(call) && (requestByCall.get(call) ?? request) === request,
    );
  const cited = listLastExchanges(run, iteration);
  if (copies.length < 2) return { facts: [], cited };
  // The count may include calls made for other unanswered requests. If a node sleeps before a call, we cannot
  // tell which client request caused the call.
  const untraced = copies.findLast((call) => !requestByCall.has(call));
  const mayIncludeOthers = untraced !== undefined && hasOtherUnansweredRequest(run, request, untraced.at);
  const replies = copies.flatMap((call) => messageIndex.replyTo(call) ?? []);
  const codes = new Set(
    replies.map((reply) => (typeOf(reply) === "error" ? bodyField(reply, "code") : null)),
  );
  const [code] = codes;
  const fact = phrase("repeated-call", {
    ...describeCall(last),
    count: copies.length,
    ...(mayIncludeOthers && { mayIncludeOthers }),
    lastAt: (copies.at(-1) ?? last).at,
    isAnswered: replies.length > 0,
    code: codes.size === 1 && typeof code === "number" ? code : null,
  });
  return { facts: [fact], cited, endsInSilence: cited.every(({ id }) => run.deliveries.has(id)) };
}

/** Whether another client request had been sent to the same node by time `at`, and never got a reply. */
function hasOtherUnansweredRequest(run: Run, request: SendEvent, at: Nanoseconds): boolean {
  return clientRequests(run)
    .filter((other) => other.node === request.dest && other.request !== request)
    .some((other) => other.reply === undefined && other.at <= at);
}

/**
 * Explains why a node ignored `request` and never replied again. Looks at the last message that the node
 * received before going silent. If the handler for that message is stuck in an RPC, we blame the RPC.
 */
export function explainStop(run: Run, request: SendEvent): Cause | undefined {
  const messageIndex = MessageIndex.of(run);
  const inputs = messageIndex.deliveriesTo(request.dest).map(({ message }) => message);
  const lastAnsweredIndex = inputs.findLastIndex((input) => findOutcome(run, input).reply !== undefined);
  const firstIgnoredIndex = inputs.findIndex(
    (input, index) => index > lastAnsweredIndex && messageIndex.isRequest(input),
  );
  const last = inputs[firstIgnoredIndex - 1];
  if (last === undefined || firstIgnoredIndex > inputs.indexOf(request)) return undefined;
  const calls = traceCalls(run, last, request.at);
  const pending = calls.findLast(
    (call) => messageIndex.isRequest(call) && !hasReturned(findOutcome(run, call)),
  );
  if (pending === undefined) return undefined;
  const wait = describeUnansweredCall(pending, findOutcome(run, pending));
  return {
    facts: [
      phrase("answered-nothing-after", { node: last.dest, from: senderOf(last), type: typeOf(last) }),
      ...wait.facts,
    ],
    cited: [inputs[firstIgnoredIndex] ?? request, ...wait.cited, last],
    endsInSilence: true,
  };
}
