/**
 * A first question: does a running node fail to reply? Maelstrom's results cannot tell that from slowness.
 *
 * The headline names the pattern: one type of request is never answered, the node stopped replying, or it
 * skips some requests. The reason is the best evidence of what the node did instead.
 */

import { type ClientRequest, clientRequests, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type LogEvent, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, isService, Journal } from "../evidence/journal.ts";
import { fingerprintFields } from "../evidence/message-body.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, buildFindingsByNode, type FindingCase } from "../finding/build-findings.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { quoteLastStderrLines } from "../finding/stderr.ts";
import type { Finding } from "../finding.ts";
import { findUnansweredCall } from "../replies/failed-operation.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import { messageStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { mayBeDueToStall } from "./busy-machine.ts";
import { abbreviateError, describeFrame } from "./crash.ts";
import { findRetryLoop } from "./retry-loop.ts";
import { findLoggedError } from "./stack-trace.ts";
import {
  findSilences,
  findSkippedRequests,
  hasTimedOut,
  hasUnusableReply,
  type Silence,
} from "./unanswered-requests.ts";

/** After a stall of the machine this long, a single missing reply proves nothing. */
const MAX_HARMLESS_STALL_NS: Nanoseconds = 1e9;

/** A node's output about a request is expected within this time of the request. */
const LOG_DELAY_NS: Nanoseconds = 1e8;

/** A longer pause between two lines ends the output about one request. */
const LOG_GAP_NS: Nanoseconds = 5e6;

/** The handlers of earlier messages may still send for this long after a later one has taken the lock. */
const REACTION_NS: Nanoseconds = 1e8;

const MAX_LISTED_REQUESTS = 5;
const MAX_QUOTED_LINES = 5;
const MAX_LOG_WORDS = 10;

const MAX_SHOWN_SERVICE_REPLIES = 2;

/** Claims about the fate of one request, which say nothing about the node's other handlers. */
const HANDLER_FAILURES: ReadonlySet<Claim["kind"]> = new Set([
  "logged-then",
  "read-missing-key-repeatedly",
  "cas-retried-without-read",
]);

/** A log line that only records a message. Most libraries write one for each. */
const MESSAGE_LOG = /["'](type|msg_id|in_reply_to)["']/;

/** One unanswered request does not show that its type is the reason. */
const MIN_REQUESTS_OF_TYPE = 2;

/** A node that skips requests at random may well skip the last two. */
const MIN_BLOCKED_REQUESTS = 3;

/** @param lateness the longest delay of the workbench's own timers */
export function explainMissingReplies(run: Run, lateness: Nanoseconds = 0): readonly Finding[] {
  const end = run.events.at(-1)?.at ?? 0;
  const silences = findSilences(run).filter(({ first }) => !mayBeDueToStall(end - first.at, lateness));
  const skipped = findSkippedRequests(run).filter(
    ({ at, until }) => lateness < MAX_HARMLESS_STALL_NS && !mayBeDueToStall(until - at, lateness),
  );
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

interface Evidence extends Cause {
  readonly quotes?: readonly Phrase[];
  /** The steps between the request and the silence. By default, the messages that the claims cite. */
  readonly steps?: readonly Step[];
}

function explainSilence(run: Run, silence: Silence, end: Nanoseconds): FindingCase {
  const { node, first, requests } = silence;
  const { request, at } = first;
  const pattern = findTypePattern(run, first);
  const evidence: Evidence =
    findError(run, first) ??
    findEarlierError(run, silence) ??
    findRetryLoop(run, request, end) ??
    pattern?.evidence ??
    findStall(run, silence) ??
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
    findError(run, skipped) ??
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
    details: evidence.quotes ?? quoteLogs(pickLinesAbout(findLogsAfter(run, skipped), client)),
    label: phrase("label-request", { client, at: request.at }),
    at,
    node,
    operations: [],
    messages: [request.id],
  });
}

function showMessages(run: Run, request: SendEvent, { claims, steps }: Evidence): readonly Step[] {
  if (steps !== undefined) return [messageStep(run, request), ...steps];
  const messages = claims
    .flatMap((claim) => claim.messages ?? [])
    .filter((id) => id !== request.id)
    .flatMap((id) => run.messages.get(id) ?? []);
  return [messageStep(run, request), ...messages.map((message) => quotedStep(run, message))];
}

interface TypePattern {
  readonly headline: Claim;
  readonly evidence: Evidence;
}

/** Recognises that no node ever replied to this type of request, which suggests a missing or broken handler. */
function findTypePattern(run: Run, { node, request }: ClientRequest): TypePattern | null {
  const type = typeOf(request);
  const tally = tallyRequests(run).get(type);
  if (tally === undefined || tally.answered > 0) return null;
  return findOnlyUnansweredType(run, type, tally) ?? findOnlyInitAnswered(run, node, type);
}

/** Recognises that the requests of one type timed out, while all other types were answered. */
function findOnlyUnansweredType(run: Run, type: string, tally: Tally): TypePattern | null {
  if (tally.timedOut < MIN_REQUESTS_OF_TYPE) return null;
  const otherTypes = [...tallyRequests(run)].filter(([name]) => name !== type && name !== "init");
  const areOthersAnswered = otherTypes.every(([, { timedOut, answered }]) => answered > 0 && timedOut === 0);
  // The headline names one type that does work, for contrast.
  const [answeredType] = otherTypes.at(-1) ?? [];
  if (answeredType === undefined || !areOthersAnswered) return null;
  return {
    headline: { kind: "type-never-answered", request: type, answered: answeredType },
    evidence: { claims: [], advice: phrase("advice-handler-replies", { name: type }) },
  };
}

/** Recognises a node that replied to `init` and to nothing else. It may be written for another workload. */
function findOnlyInitAnswered(run: Run, node: string, type: string): TypePattern | null {
  const replies = Journal.of(run)
    .sentBy(node)
    .filter(({ dest }) => isClient(dest));
  if (replies.length === 0 || replies.some((reply) => typeOf(reply) !== "init_ok")) return null;
  return {
    headline: { kind: "replied-only-to-init", node, type },
    evidence: { claims: [], advice: phrase("advice-handler-or-workload") },
  };
}

interface Tally {
  answered: number;
  timedOut: number;
}

/** Counts the clients' requests by type, in the order in which the types first occur. */
const tallyRequests = perRun((run: Run): ReadonlyMap<string, Tally> => {
  const tallies = new Map<string, Tally>();
  for (const request of clientRequests(run)) {
    const type = typeOf(request.request);
    const tally = tallies.get(type) ?? { answered: 0, timedOut: 0 };
    if (request.reply !== undefined || hasUnusableReply(run, request)) tally.answered++;
    else if (hasTimedOut(request)) tally.timedOut++;
    tallies.set(type, tally);
  }
  return tallies;
});

/** A handler that throws often takes down only its own thread. */
function findError(run: Run, request: ClientRequest): Evidence | null {
  const logs = findLogsAfter(run, request);
  const error = findLoggedError(logs.map(({ line }) => line));
  if (error === null) return null;
  const { node } = request;
  const errorAt = logs.find(({ line }) => error.excerpt.includes(line))?.at ?? request.at;
  return {
    steps: listServiceReplies(run, request, errorAt).map((reply) => quotedStep(run, reply)),
    claims: [{ kind: "logged-then", node, text: abbreviateError(error) }, ...describeFrame(node, error)],
    advice: phrase("advice-answer-every-request"),
    quotes: quoteLogs(logs.filter(({ line }) => error.excerpt.includes(line))),
  };
}

/** Returns the last replies that services gave the node before an error, which is often about one of them. */
function listServiceReplies(run: Run, { node, request }: ClientRequest, until: Nanoseconds): SendEvent[] {
  const journal = Journal.of(run);
  const start = journal.arrivalPosition(request);
  return journal
    .deliveriesTo(node)
    .filter(({ position }) => position > start && journal.timeAt(position) <= until)
    .map(({ message }) => message)
    .filter(({ src }) => isService(src))
    .slice(-MAX_SHOWN_SERVICE_REPLIES);
}

/** In Python and on the JVM, an uncaught error ends the main thread, and the process lives on in the others. */
function findEarlierError(run: Run, { node, lastReply, first }: Silence): Evidence | null {
  const since = lastReply === null ? 0 : Journal.of(run).timeAt(lastReply);
  const logs = (run.logs.get(node) ?? []).filter(({ at }) => at >= since && at < first.at);
  const error = findLoggedError(logs.map(({ line }) => line));
  if (error === null || error.frame === null) return null;
  const logged: Claim = { kind: "logged-before-silence", node, text: abbreviateError(error) };
  return {
    claims: [logged, ...describeFrame(node, error)],
    advice: phrase("advice-main-loop-died"),
    quotes: quoteLogs(logs.filter(({ line }) => error.excerpt.includes(line))),
  };
}

/**
 * Detects a node that still logs but fell silent right after it received a value for the second time. The
 * branch for a known value is where an early return skips the unlock.
 */
function findStall(run: Run, { node, first }: Silence): Evidence | null {
  const journal = Journal.of(run);
  const lastSent = journal.sentBy(node).at(-1);
  const isLogging = (run.logs.get(node) ?? []).some(({ at }) => at >= first.at);
  if (lastSent === undefined || !isLogging) return null;
  const firstByFields = new Map<string, SendEvent>();
  for (const { message, position } of journal.deliveriesTo(node)) {
    if (position >= journal.arrivalPosition(first.request)) break;
    const fields = fingerprintFields(message);
    const original = firstByFields.get(fields);
    if (original === undefined) {
      firstByFields.set(fields, message);
      continue;
    }
    // Messages without fields, such as acknowledgements, are all equal, and do not repeat a value.
    const repeatsPeerValue = fields !== "{}" && isBetweenNodes(message);
    const isFollowedBySilence = lastSent.at <= journal.timeAt(position) + REACTION_NS;
    if (repeatsPeerValue && isFollowedBySilence) {
      const messages = [original.id, message.id];
      return cause({ kind: "silent-since-duplicate", node, messages }, phrase("advice-lock-still-held"));
    }
  }
  return null;
}

/** Detects a handler that worked until some request, and never again, while the node's other handlers go on. */
function findBlockedHandler(run: Run, { node, request }: ClientRequest): Evidence | null {
  const type = typeOf(request);
  const ofType = clientRequests(run).filter((other) => other.node === node && typeOf(other.request) === type);
  const lastAnswered = ofType.findLast((other) => other.reply !== undefined || hasUnusableReply(run, other));
  if (lastAnswered === undefined || lastAnswered.request.id > request.id) return null;
  const count = ofType.length - 1 - ofType.indexOf(lastAnswered);
  if (count < MIN_BLOCKED_REQUESTS) return null;
  return cause({ kind: "type-no-longer-answered", node, type, count }, phrase("advice-handler-blocked"));
}

/** Says whether the node waited for an RPC, went on sending, or did nothing at all. */
function describeActivity(run: Run, { node, request, at }: ClientRequest, end: Nanoseconds): Evidence {
  const messages = [request.id];
  const type = typeOf(request);
  const waited: Claim = {
    kind: "request-open-until-end",
    type,
    client: request.src,
    duration: end - at,
    messages,
  };
  const rpc = findUnansweredCall(run, request, Number.POSITIVE_INFINITY);
  if (rpc !== null) return { claims: [waited, ...rpc.claims] };

  const journal = Journal.of(run);
  const sent = journal.sentBetween(node, journal.arrivalPosition(request), Number.POSITIVE_INFINITY);
  const toPeers = sent.filter((message) => isBetweenNodes(message) && message.dest !== node).length;
  const toServices = sent.filter(({ dest }) => isService(dest)).length;
  if (toPeers + toServices > 0) {
    const receivers = toPeers > 0 ? "other nodes" : "services";
    const count = toPeers > 0 ? toPeers : toServices;
    return { claims: [waited, { kind: "still-sent", node, count, receivers, messages }] };
  }
  if (sent.length > 0) return { claims: [waited] };

  const claims: readonly Claim[] = [waited, { kind: "sent-nothing-after", node, messages }];
  const isLogging = (run.logs.get(node) ?? []).some((log) => log.at > at + MAX_HARMLESS_STALL_NS);
  if (!isLogging) return { claims };
  return {
    claims: [...claims, { kind: "still-logged", node, messages }],
    advice: phrase("advice-handler-blocked"),
  };
}

function describeLogs(run: Run, request: ClientRequest): Evidence {
  const { node } = request;
  const messages = [request.request.id];
  const logs = findLogsAfter(run, request);
  const advice = phrase("advice-answer-every-request");
  if (logs.length === 0) return cause({ kind: "logged-nothing-then", node, messages }, advice);
  const log = logs.findLast(({ line }) => !MESSAGE_LOG.test(line));
  if (log === undefined) return { claims: [], advice };
  return cause({ kind: "logged-then", node, text: firstWords(log.line, MAX_LOG_WORDS) }, advice);
}

/** Returns the burst of stderr that followed the request's arrival. */
function findLogsAfter(run: Run, { node, at }: ClientRequest): readonly LogEvent[] {
  const logs = (run.logs.get(node) ?? []).filter((log) => log.at >= at && log.at <= at + LOG_DELAY_NS);
  // A stack trace takes a while to format, so it need not be part of the first burst.
  if (findLoggedError(logs.map(({ line }) => line))?.frame) return logs;
  const end = logs.findIndex((log, index) => log.at - (logs[index - 1] ?? log).at > LOG_GAP_NS);
  return end < 0 ? logs : logs.slice(0, end);
}

/** Picks the lines from the first mention of the client on, or else the last ones. */
function pickLinesAbout(logs: readonly LogEvent[], client: string): readonly LogEvent[] {
  const first = logs.findIndex(({ line }) => line.includes(`"${client}"`));
  return first < 0 ? logs.slice(-MAX_QUOTED_LINES) : logs.slice(first, first + MAX_QUOTED_LINES);
}

function quoteLogs(logs: readonly LogEvent[]): readonly Phrase[] {
  return logs.map(({ node, at, line }) => phrase("detail-stderr", { node, at, line: truncateLine(line) }));
}
