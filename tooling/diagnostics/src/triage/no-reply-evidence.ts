/**
 * Finds out what a node did instead of replying to a request, from its stderr and its other messages.
 *
 * Everything here holds always or never within an interval that the trace itself delimits, such as the time
 * for which a client waited. So no node is blamed for being slow, or for a slow machine.
 *
 * Each `find…` function returns null without its evidence. no-reply.ts decides their order.
 */

import {
  type ClientRequest,
  isService,
  Journal,
  type Nanoseconds,
  type Run,
  typeOf,
} from "@gossip-glomers/history";
import type { CaseDraft } from "../cases/build-case.ts";
import { abbreviateError, describeThrownError } from "../crashes/crash.ts";
import { cause } from "../finding/cause.ts";
import { type LogEntry, listEntries, listOwnExceptions } from "../logs/entries.ts";
import { quoteRestOfError } from "../logs/logged-errors.ts";
import { findLoggedError, type LoggedError } from "../logs/stack-trace.ts";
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
}

/** A node that calls a service less often is not working without a pause, even on a busy machine. */
const MAX_WORK_PAUSE_NS: Nanoseconds = 1e9;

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
  if (!error) return null;
  return stateError("logged-then", node, error);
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

/** Says so if the node logged nothing while the client waited. */
export function describeLogs(run: Run, request: ClientRequest): Evidence {
  if (listEntriesWhileOpen(run, request).length > 0) return { facts: [] };
  return cause(phrase("logged-nothing-then", { node: request.node }));
}

function listEntriesWhileOpen(run: Run, { node, at, until }: ClientRequest): readonly LogEntry[] {
  return listEntries(run, node).filter((log) => at <= log.at && log.at <= until);
}
