/**
 * Finds out what a node did instead of replying to a request, from its stderr and its other messages.
 *
 * Each `find…` function recognises one bug, and returns null without its evidence. The two `describe…`
 * functions are the fallbacks: they state what the trace shows, whatever the bug is. no-reply.ts decides
 * their order.
 */

import { bodyField, type ClientRequest, clientRequests, type Run, typeOf } from "@gossip-glomers/checkers";
import { isService, type LogEvent, type Nanoseconds, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal } from "../evidence/journal.ts";
import { fingerprintFields } from "../evidence/message-body.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { quoteLogs, readStderr } from "../finding/stderr.ts";
import { findUnansweredCall } from "../replies/failed-operation.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { firstWords } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { findSilencingMessage } from "./common-trigger.ts";
import { abbreviateError, describeFrame } from "./crash.ts";
import { findLoggedError } from "./stack-trace.ts";
import { hasUnusableReply, type Silence } from "./unanswered-requests.ts";

export interface Evidence extends Cause {
  /** Set if the evidence says more than that a reply is missing. That then becomes the first claim. */
  readonly headline?: Claim;
  /** The lines of stderr that show it. */
  readonly quotes?: readonly Phrase[];
  /** The steps between the request and the silence. By default, the messages that the claims cite. */
  readonly steps?: readonly Step[];
}

/** A node's output about a request is expected within this time of the request. */
const LOG_DELAY_NS: Nanoseconds = 1e8;

/** A longer pause between two lines ends the output about one request. */
const LOG_GAP_NS: Nanoseconds = 5e6;

/** The handlers of earlier messages may still send for this long after a later one has taken the lock. */
const REACTION_NS: Nanoseconds = 1e8;

/** A line this long after a request is about later input, so the node still reads its input. */
const MIN_LATER_LOG_NS: Nanoseconds = 1e9;

// Quotations are short, because the node's whole log is stored with the run.
const MAX_QUOTED_LINES = 5;
const MAX_LOG_WORDS = 10;

/** Two replies cover the usual read and cas before an error. */
const MAX_SHOWN_SERVICE_REPLIES = 2;

/** A log line that only records a message. Most libraries write one for each. */
const MESSAGE_LOG = /["'](type|msg_id|in_reply_to)["']/;

/** The field in JSON, or in a language's own notation such as `in_reply_to: Some(1)` or `InReplyTo:1`. */
const IN_REPLY_TO = /in_?reply_?to\W+(?:Some\()?(\d+)/i;

/** A reply that was logged later than this may have been on its way when the run ended. */
const MAX_REPLY_LOG_DELAY_NS: Nanoseconds = 5e8;

/** A node that skips requests at random may well skip the last two. */
const MIN_BLOCKED_REQUESTS = 3;

/**
 * Recognises a handler that threw: the node logs an error right after the request has arrived. That often
 * takes down only the handler's own thread.
 */
export function findErrorAfterRequest(run: Run, request: ClientRequest): Evidence | null {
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

/**
 * Recognises a node whose main loop has died: it logged a stack trace after its last reply. In Python and on
 * the JVM, an uncaught error ends the main thread, and the process lives on in the others. An error without a
 * frame in the author's code may be an ordinary log line, and does not count.
 */
export function findErrorBeforeSilence(run: Run, { node, lastReply, first }: Silence): Evidence | null {
  const since = lastReply === null ? 0 : Journal.of(run).timeAt(lastReply);
  const logs = readStderr(run, node).filter(({ at }) => at >= since && at < first.at);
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
 * Recognises a reply that the node built, but that never left it. It lacks its newline and waits in a buffer,
 * or it was printed to stderr only.
 *
 *     c2 → n0   echo   msg_id 1
 *     stderr of n0:    sending {"dest":"c2","body":{"type":"echo_ok","in_reply_to":1}}
 *
 * The line must name the reply's type, the client and the request. A node logs its peers' replies, too.
 */
export function findLoggedReply(run: Run, { node, request, at }: ClientRequest): Evidence | null {
  // A node with a fault may have printed the reply in a line that could not be read.
  if (run.nodeFaults.some((event) => event.node === node)) return null;
  const type = `${typeOf(request)}_ok`;
  const msgId = String(bodyField(request, "msg_id"));
  const isReply = (line: string) =>
    line.includes(type) && line.split(/\W+/).includes(request.src) && IN_REPLY_TO.exec(line)?.[1] === msgId;
  const log = readStderr(run, node).find(
    (log) => log.at >= at && log.at <= at + MAX_REPLY_LOG_DELAY_NS && isReply(log.line),
  );
  if (log === undefined) return null;
  return {
    claims: [{ kind: "reply-only-logged", node, type, messages: [request.id] }],
    advice: phrase("advice-print-line-and-flush"),
    quotes: quoteLogs([log]),
  };
}

/**
 * Recognises a lock that is never released, because the branch for a known value returns early.
 *
 *     n0 → n1   gossip   message 5
 *     n2 → n1   gossip   message 5     (n1 sends nothing after this)
 *     c1 → n1   read                   (n1 logs it, but never replies)
 *
 * The node must still log, which shows that it reads its input and only its handlers are stuck.
 */
export function findLeakedLock(run: Run, { node, first }: Silence): Evidence | null {
  const journal = Journal.of(run);
  const lastSent = journal.sentBy(node).at(-1);
  const isLogging = readStderr(run, node).some(({ at }) => at >= first.at);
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

/**
 * Recognises a handler that worked until some request, and never again, while the node's other handlers go
 * on. For example, it waits for a leaked lock that the others do not need.
 */
export function findBlockedHandler(run: Run, { node, request }: ClientRequest): Evidence | null {
  const type = typeOf(request);
  const sameTypeRequests = clientRequests(run).filter(
    (other) => other.node === node && typeOf(other.request) === type,
  );
  const lastAnswered = sameTypeRequests.findLast(
    (other) => other.reply !== undefined || hasUnusableReply(run, other),
  );
  if (lastAnswered === undefined) return null;
  const hasRecovered = lastAnswered.request.id > request.id;
  if (hasRecovered) return null;
  const count = sameTypeRequests.length - 1 - sameTypeRequests.indexOf(lastAnswered);
  if (count < MIN_BLOCKED_REQUESTS) return null;
  return cause({ kind: "type-no-longer-answered", node, type, count }, phrase("advice-handler-blocked"));
}

/**
 * Says when the node fell silent, and whether it waited for an RPC, went on sending, or did nothing at all.
 */
export function describeActivity(run: Run, silence: Silence, end: Nanoseconds): Evidence {
  const { node, request, at } = silence.first;
  const waited = cause({
    kind: "request-open-until-end",
    type: typeOf(request),
    client: request.src,
    duration: end - at,
    messages: [request.id],
  });
  const rpc = findUnansweredCall(run, request, Number.POSITIVE_INFINITY);
  if (rpc !== null) return { claims: [...waited.claims, ...rpc.claims] };

  const trigger = findSilencingMessage(run, silence);
  const sending = describeSending(run, silence.first);
  const claims = trigger?.claims ?? [...waited.claims, ...(sending === null ? [] : [sending])];
  const hasStoppedSending = trigger !== null || sending?.kind === "sent-nothing-after";
  const isLogging = readStderr(run, node).some((log) => log.at > at + MIN_LATER_LOG_NS);
  if (!hasStoppedSending || !isLogging) return { claims, advice: trigger?.advice };
  return {
    claims: [...claims, { kind: "still-logged", node, messages: [request.id] }],
    advice: phrase("advice-handler-blocked"),
  };
}

/** Says what the node sent after a request had arrived. Null if it wrote only to itself or to clients. */
function describeSending(run: Run, { node, request }: ClientRequest): Claim | null {
  const journal = Journal.of(run);
  const messages = [request.id];
  const sent = journal.sentBetween(node, journal.arrivalPosition(request), Number.POSITIVE_INFINITY);
  const toPeers = sent.filter((message) => isBetweenNodes(message) && message.dest !== node).length;
  const toServices = sent.filter(({ dest }) => isService(dest)).length;
  if (toPeers > 0) return { kind: "still-sent", node, count: toPeers, receivers: "other nodes", messages };
  if (toServices > 0) return { kind: "still-sent", node, count: toServices, receivers: "services", messages };
  return sent.length === 0 ? { kind: "sent-nothing-after", node, messages } : null;
}

/** Quotes the last line that the node logged about a request, other than the record of a message. */
export function describeLogs(run: Run, request: ClientRequest): Evidence {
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
  const logs = readStderr(run, node).filter((log) => log.at >= at && log.at <= at + LOG_DELAY_NS);
  // A stack trace takes a while to format, so it need not be part of the first burst.
  if (findLoggedError(logs.map(({ line }) => line))?.frame) return logs;
  const end = logs.findIndex((log, index) => log.at - (logs[index - 1] ?? log).at > LOG_GAP_NS);
  return end < 0 ? logs : logs.slice(0, end);
}

/**
 * Quotes the stderr that followed a request: from the first mention of its client on, or else the last lines.
 */
export function quoteLogsAbout(run: Run, request: ClientRequest): readonly Phrase[] {
  const logs = findLogsAfter(run, request);
  const first = logs.findIndex(({ line }) => line.includes(`"${request.request.src}"`));
  return quoteLogs(first < 0 ? logs.slice(-MAX_QUOTED_LINES) : logs.slice(first, first + MAX_QUOTED_LINES));
}
