/**
 * Finds out what a node did instead of replying to a request, from its stderr and its other messages.
 *
 * Each check takes an interval from the trace, such as the time that a client waited. It tests only whether
 * an activity lasted for the whole interval or never happened. This avoids blaming a node just because the
 * node or the machine is slow.
 *
 * Each `find…` function returns null if its evidence is absent. no-reply.ts decides their order.
 */

import {
  type ClientRequest,
  isService,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import type { CaseDraft } from "../cases/build-case.ts";
import { abbreviateLoggedError, describeThrownError } from "../crashes/thrown-error.ts";
import { type LogEntry, listEntries, listEntriesWhileOpen } from "../logs/entries.ts";
import { quoteRestOfError } from "../logs/logged-errors.ts";
import { findLoggedError, type LoggedError } from "../logs/stack-trace.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export interface NoReplyFacts extends Pick<CaseDraft, "lines" | "signature" | "traits"> {
  readonly facts: readonly Phrase[];
  /**
   * A more specific headline. If set, the report mentions the missing reply among the facts instead of in the
   * headline.
   */
  readonly headline?: HeadlinePhrase;
  /**
   * Replaces the "never replied" headline if it would be misleading. For example, the node may still have
   * been working when the run ended.
   */
  readonly replacesPattern?: HeadlinePhrase;
  /** The stderr lines that support the facts. */
  readonly quotes?: readonly Phrase[];
  /** The message whose handler raised the error. Set only if the error came before the unanswered request. */
  readonly fatalMessage?: SendEvent | undefined;
}

/** The longest gap between service calls that still counts as continuous work, even on a busy machine. */
const MAX_WORK_PAUSE_NS: Nanoseconds = 1e9;

/**
 * Detects a handler that threw, by finding an error logged while the client waited. Such an error often kills
 * only the handler's thread.
 *
 * If there is no such error, searches between `since` and the request. An error in that period may have
 * killed the main loop. In Python and on the JVM, other threads then keep the process alive. An earlier error
 * must have a stack frame in user code, to rule out ordinary log lines.
 */
export function findError(
  run: Run,
  request: ClientRequest,
  since: Nanoseconds = request.at,
): NoReplyFacts | null {
  const { node } = request;
  const isFromUserCode = ({ exception }: LogEntry) => exception?.isInProject;
  const meanwhile = listEntriesWhileOpen(run, request);
  const earlier = listEntries(run, node).filter(({ at }) => at >= since && at < request.at);
  const entry =
    meanwhile.find(isFromUserCode) ??
    meanwhile.findLast(readRuntimeError) ??
    earlier.findLast(isFromUserCode);
  const error = entry && readRuntimeError(entry);
  if (!error) return null;
  const text = abbreviateLoggedError(error);
  const thrown = describeThrownError(node, error);
  const isEarlier = entry.at < request.at;
  // Blame a message only if it arrived at the instant of the error. Otherwise, a timer may have raised the
  // error.
  const messageIndex = MessageIndex.of(run);
  const input = messageIndex
    .deliveriesBetween(node, messageIndex.positionAt(entry.at), entry.position)
    .at(-1);
  return {
    ...thrown,
    facts: [phrase(isEarlier ? "logged-before-silence" : "logged-then", { node, text }), ...thrown.facts],
    quotes: quoteRestOfError(error, text),
    fatalMessage: isEarlier ? input?.message : undefined,
  };
}

function readRuntimeError({ exception, line }: LogEntry): LoggedError | null {
  return exception ?? findLoggedError([line]);
}

/**
 * Recognises a request that is slow rather than dropped: it arrived in the final phase, when the node is
 * otherwise idle, and the node kept calling services until the run ended. An example is a poll that fetches
 * each message separately.
 */
export function findWorkUntilEnd(run: Run, { node, request, at }: ClientRequest): NoReplyFacts | null {
  const finalStart = run.history.find(({ final, seekToBeginning }) => final || seekToBeginning)?.time;
  if (finalStart === undefined || at < finalStart) return null;
  const end = run.events.at(-1)?.at ?? at;
  const calls = MessageIndex.of(run)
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
