/**
 * Finds out what a node did instead of replying to a request, from its stderr and its other messages.
 *
 * Everything here holds always or never within an interval that the trace itself delimits, such as the time
 * for which a client waited. So no node is blamed for being slow, or for a slow machine.
 *
 * Each `find…` function returns null without its evidence. The two `describe…` functions are the fallbacks:
 * they state what the trace shows, whatever the bug is. no-reply.ts decides their order.
 */

import {
  type ClientRequest,
  isBetweenNodes,
  isService,
  Journal,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import type { CaseDraft } from "../cases/build-case.ts";
import { abbreviateError, describeThrownError } from "../crashes/crash.ts";
import { fingerprintFields } from "../evidence/message-body.ts";
import { cause } from "../finding/cause.ts";
import { NODE_MISTAKE } from "../finding/traits.ts";
import { type LogEntry, listEntries, listOwnExceptions } from "../logs/entries.ts";
import { quoteRestOfError } from "../logs/logged-errors.ts";
import { findLoggedError, type LoggedError } from "../logs/stack-trace.ts";
import { readStderr } from "../logs/stderr.ts";
import { findUnansweredCall } from "../replies/failed-operation.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { Silence } from "./unanswered-requests.ts";

export interface Evidence extends Pick<CaseDraft, "lines" | "signature" | "traits"> {
  readonly facts: readonly Phrase[];
  /** Set if the evidence says more than that a reply is missing. That then becomes the first fact. */
  readonly headline?: HeadlinePhrase;
  /** Set if it would be unjust to say that the reply never came. */
  readonly replacesPattern?: HeadlinePhrase;
  /** The lines of stderr that show it. */
  readonly quotes?: readonly Phrase[];
  /** The messages that show it. */
  readonly cited?: readonly SendEvent[];
}

/** A node that calls a service less often is not working without a pause, even on a busy machine. */
const MAX_WORK_PAUSE_NS: Nanoseconds = 1e9;

/** Two replies cover the usual read and cas before an error. */
const MAX_SHOWN_SERVICE_REPLIES = 2;

/**
 * Recognises a handler that threw: the node logs an error while the client waits. That often
 * takes down only the handler's own thread.
 */
export function findErrorAfterRequest(run: Run, request: ClientRequest): Evidence | null {
  const { node } = request;
  const entries = listEntriesWhileOpen(run, request);
  const thrownAt =
    entries.find(({ exception }) => exception?.isInProject) ?? entries.findLast(readRuntimeError);
  const error = thrownAt && readRuntimeError(thrownAt);
  if (thrownAt === undefined || !error) return null;
  return { ...stateError("logged-then", node, error), cited: listServiceReplies(run, request, thrownAt.at) };
}

function readRuntimeError({ exception, line }: LogEntry): LoggedError | null {
  return exception ?? findLoggedError([line]);
}

function stateError(id: "logged-then" | "logged-before-silence", node: string, error: LoggedError): Evidence {
  const text = abbreviateError(error);
  const thrown = describeThrownError(node, error);
  return {
    ...thrown,
    facts: [phrase(id, { node, text }), ...thrown.facts],
    quotes: quoteRestOfError(error, text),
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
 * frame outside libraries may be an ordinary log line, and does not count.
 */
export function findErrorBeforeSilence(run: Run, { node, lastReply, first }: Silence): Evidence | null {
  const since = lastReply === null ? 0 : Journal.of(run).timeAt(lastReply);
  const entries = listEntries(run, node).filter(({ at }) => at >= since && at < first.at);
  const error = listOwnExceptions(entries).at(-1);
  return error === undefined ? null : stateError("logged-before-silence", node, error);
}

/**
 * Recognises a lock that is never released, because the branch for a known value returns early.
 *
 *     n0 → n1   gossip   message 5
 *     n2 → n1   gossip   message 5     (n1 answers nothing that it receives after this)
 *     c1 → n1   read                   (n1 logs it, but never replies)
 *
 * The node must still log, which shows that it reads its input and only its handlers are stuck.
 */
export function findLeakedLock(run: Run, { node, first }: Silence): Evidence | null {
  const journal = Journal.of(run);
  const silenceStart = journal.arrivalPosition(first.request);
  const sent = journal.sentBy(node);
  const lastSent = sent.at(-1);
  const isLogging = readStderr(run, node).some(({ at }) => at >= first.at);
  if (lastSent === undefined || journal.sendPosition(lastSent) > silenceStart || !isLogging) return null;

  const received = journal.deliveriesBetween(node, 0, silenceStart).map(({ message }) => message);
  const lastAnswered = received.findLastIndex((message) => journal.replyTo(message) !== undefined);
  const firstByFields = new Map<string, SendEvent>();
  for (const [index, message] of received.entries()) {
    const fields = fingerprintFields(message);
    const original = firstByFields.get(fields);
    if (original === undefined) firstByFields.set(fields, message);
    // Messages without fields, such as acknowledgements, are all equal, and do not repeat a value.
    const repeatsPeerValue = original !== undefined && fields !== "{}" && isBetweenNodes(message);
    if (!repeatsPeerValue || index < lastAnswered) continue;
    const facts: Phrase[] = [phrase("silent-since-duplicate", { node })];
    return {
      facts,
      cited: [original, message],
      traits: NODE_MISTAKE,
    };
  }
  return null;
}

/**
 * Recognises a request that is slow, and not dropped: it came after the recovery, when a node has little else to
 * do, and the node called services from then until the run ended. A poll that fetches each message does that.
 */
export function findWorkUntilEnd(run: Run, { node, request, at }: ClientRequest): Evidence | null {
  const finalStart = run.history.find(({ final, seekToBeginning }) => final || seekToBeginning)?.time;
  if (finalStart === undefined || at < finalStart) return null;
  const end = run.events.at(-1)?.at ?? at;
  const calls = Journal.of(run)
    .sentDuring(node, at, end)
    .filter(({ dest }) => isService(dest));
  if (calls.length === 0) return null;
  let lastCallAt = at;
  for (const callAt of [...calls.map((call) => call.at), end]) {
    if (callAt - lastCallAt > MAX_WORK_PAUSE_NS) return null;
    lastCallAt = callAt;
  }
  return {
    replacesPattern: phrase("request-still-in-progress", {
      node,
      type: typeOf(request),
      client: request.src,
    }),
    facts: [phrase("kept-calling-services", { count: calls.length, duration: end - at })],
    traits: { explainsWait: false },
  };
}

/**
 * Says when the node fell silent, and whether it waited for an RPC, went on sending, or did nothing at all.
 */
export function describeActivity(run: Run, silence: Silence, end: Nanoseconds): Evidence {
  const { node, request, at, until } = silence.first;
  const waited = cause(
    phrase("request-open-until-end", { type: typeOf(request), client: request.src, duration: end - at }),
  );
  const rpc = findUnansweredCall(run, request, Number.POSITIVE_INFINITY);
  if (rpc !== null) return { facts: [...waited.facts, ...rpc.facts], cited: rpc.cited };

  const journal = Journal.of(run);
  const sent = journal.sentBetween(node, journal.arrivalPosition(request), Number.POSITIVE_INFINITY);
  if (sent.length > 0) return { facts: [...waited.facts, ...describeSending(node, sent)] };
  const facts: Phrase[] = [...waited.facts, phrase("sent-nothing-after", { node })];
  // A log line after the client has given up is about later input, so the node still reads its input.
  const isLogging = readStderr(run, node).some((log) => log.at > until);
  if (!isLogging) return { facts };
  return {
    facts: [...facts, phrase("still-logged", { node })],
    traits: NODE_MISTAKE,
  };
}

/** Describes the traffic that went on longest. Says nothing if the node wrote only to itself or to clients. */
function describeSending(node: string, sent: readonly SendEvent[]): readonly Phrase[] {
  const isToPeer = (message: SendEvent): boolean => isBetweenNodes(message) && message.dest !== node;
  const isToService = ({ dest }: SendEvent): boolean => isService(dest);
  const last = sent.findLast((message) => isToPeer(message) || isToService(message));
  if (last === undefined) return [];
  const receivers = isToPeer(last) ? "other nodes" : "services";
  const count = sent.filter(isToPeer(last) ? isToPeer : isToService).length;
  return [phrase("still-sent", { node, count, receivers, lastAt: last.at })];
}

/** Says so if the node logged nothing while the client waited. */
export function describeLogs(run: Run, request: ClientRequest): Evidence {
  if (listEntriesWhileOpen(run, request).length > 0) return { facts: [] };
  return cause(phrase("logged-nothing-then", { node: request.node }));
}

function listEntriesWhileOpen(run: Run, { node, at, until }: ClientRequest): readonly LogEntry[] {
  return listEntries(run, node).filter((log) => at <= log.at && log.at <= until);
}
