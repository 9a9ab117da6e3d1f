/**
 * Finds the message that a node was handling when it crashed.
 *
 * A node may have received many messages that it had not finished with. Its own last words are the best
 * evidence, so these are tried in order:
 *
 * 1. They quote the message:    No handler for {"id":14,"src":"n0",…}
 * 2. They quote its type:       No handler for request type 'broadcast_ok'
 * 3. They name its handler:     main.(*server).handlePoll(…)
 * 4. Otherwise it may be any of the last messages that arrived together.
 */

import {
  isClient,
  isUnanswered,
  isUnread,
  Journal,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";

export interface FatalMessage {
  readonly message: SendEvent;
  /** Earlier messages that may as well be the fatal one. The node may then never have read `message`. */
  readonly alternatives: readonly SendEvent[];
  /** Whether it is a client's request that the node had not replied to. A peer's `msg_id` need not ask for a reply. */
  readonly awaitsReply: boolean;
  /** The line of the node's output that quotes the message or its type, if there is one. */
  readonly quotedIn: string | null;
}

export interface LastWords {
  /** The error and the last line of each stream, the most telling first. */
  readonly lines: readonly string[];
  /** The lines of the innermost frame in the author's code. */
  readonly frame: string;
  /** When the error was logged. A message that arrived later cannot have caused it. */
  readonly at: Nanoseconds;
}

/** The start of a message as the node received it, in JSON or as a Python dictionary. */
const QUOTED_ENVELOPE = /["']id["']: ?(\d+), ?["']src["']: ?["']([^"']+)/;

/** In real time, messages go on arriving while a runtime prepares its stack trace. */
const UNWINDING_NS: Nanoseconds = 5e7;

/** Returns null if the node had received no message. */
export function findFatalMessage(run: Run, node: string, lastWords: LastWords): FatalMessage | null {
  const journal = Journal.of(run);
  const received = journal
    .deliveriesTo(node)
    .filter(({ message, position }) => journal.timeAt(position) <= lastWords.at && !isUnread(run, message))
    .map(({ message }) => message);
  const blame = (message: SendEvent, quotedIn: string | null): FatalMessage => ({
    message,
    alternatives: [],
    awaitsReply: isClient(message.src) && isUnanswered(run, message),
    quotedIn,
  });

  for (const line of lastWords.lines) {
    const quoted = findQuotedMessage(received, line);
    if (quoted !== undefined) return blame(quoted, line);
  }

  const [error = ""] = lastWords.lines;
  const lastAnswered = received.findLastIndex((message) => journal.mayBeAnswered(message));
  const unhandled = received.slice(lastAnswered + 1);
  const quotedMessage = unhandled.findLast((message) => quotesType(error, message));
  if (quotedMessage !== undefined) return blame(quotedMessage, error);

  const frameWords = splitIdentifiers(lastWords.frame);
  const batch = listLastBatch(journal, unhandled);
  const named = received.filter((message) => isNamedIn(frameWords, message));
  const namedInBatch = batch.filter((message) => isNamedIn(frameWords, message));
  const open = named.findLast((message) => isUnanswered(run, message));
  if (open !== undefined) return blame(open, null);
  const suspects = namedInBatch.length > 0 ? namedInBatch : batch;
  const message = suspects.at(-1) ?? received.at(-1);
  return message === undefined ? null : { ...blame(message, null), alternatives: suspects.slice(0, -1) };
}

/** Returns the last messages, between whose arrivals the node gave no sign of life. */
function listLastBatch(journal: Journal, received: readonly SendEvent[]): readonly SendEvent[] {
  const last = received.at(-1);
  if (last === undefined) return [];
  const end = journal.arrivalPosition(last);
  const earliest = journal.positionAt(journal.timeAt(end) - UNWINDING_NS);
  const lastSent = journal.sentBetween(last.dest, earliest, end).at(-1);
  const start = lastSent === undefined ? earliest : journal.sendPosition(lastSent);
  return received.filter((message) => journal.arrivalPosition(message) >= start);
}

/** A delivered message has the id that the trace gives it. */
function findQuotedMessage(received: readonly SendEvent[], line: string): SendEvent | undefined {
  const [, id, src] = QUOTED_ENVELOPE.exec(line) ?? [];
  if (id === undefined) return undefined;
  return received.find((message) => message.id === Number(id) && message.src === src);
}

function quotesType(line: string, message: SendEvent): boolean {
  const type = typeOf(message);
  return type !== "" && ['"', "'", "`"].some((mark) => line.includes(mark + type + mark));
}

/**
 * `main.(*server).handlePoll(…)` → ` main server handle poll `. The outer spaces let `includes` match whole
 * words. Paths are left out, because a folder is often named after a type of message, such as `broadcast`.
 */
function splitIdentifiers(frame: string): string {
  const withoutPaths = frame.replace(/\S*[\\/]\w+/g, "");
  const words = withoutPaths.replace(/([a-z])([A-Z])/g, "$1 $2").match(/[a-z]+/gi) ?? [];
  return ` ${words.join(" ").toLowerCase()} `;
}

function isNamedIn(frameWords: string, request: SendEvent): boolean {
  return typeOf(request) !== "" && frameWords.includes(splitIdentifiers(typeOf(request)));
}
