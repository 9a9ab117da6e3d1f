/**
 * Finds the message that a node was handling when it crashed.
 *
 * A node may have received many messages that it had not finished with. Its own last words are the best
 * evidence, so these are tried in order:
 *
 * 1. They quote the message:    No handler for {"id":14,"src":"n0",…}
 * 2. They quote its type:       No handler for request type 'broadcast_ok'
 * 3. They name its handler:     main.(*server).handlePoll(…)
 * 4. Otherwise it is taken to be the last message that arrived.
 */

import {
  bodyField,
  isClient,
  Journal,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";

export interface FatalMessage {
  readonly message: SendEvent;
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

/** Returns null if the node had received no message. */
export function findFatalMessage(run: Run, node: string, lastWords: LastWords): FatalMessage | null {
  const journal = Journal.of(run);
  const received = journal
    .deliveriesTo(node)
    .filter(({ position }) => journal.timeAt(position) <= lastWords.at)
    .map(({ message }) => message);
  const blame = (message: SendEvent, quotedIn: string | null): FatalMessage => ({
    message,
    awaitsReply: isClient(message.src) && isOpenRequest(journal, message),
    quotedIn,
  });

  for (const line of lastWords.lines) {
    const quoted = findQuotedMessage(received, line);
    if (quoted !== undefined) return blame(quoted, line);
  }

  const [error = ""] = lastWords.lines;
  const quotedMessage = listUnhandled(journal, node, received).findLast((message) =>
    quotesType(error, message),
  );
  if (quotedMessage !== undefined) return blame(quotedMessage, error);

  const frameWords = splitIdentifiers(lastWords.frame);
  const inHandler = received.findLast(
    (message) => isNamedIn(frameWords, message) && isOpenRequest(journal, message),
  );
  const message = inHandler ?? received.at(-1);
  return message === undefined ? null : blame(message, null);
}

function isOpenRequest(journal: Journal, message: SendEvent): boolean {
  const isRequest =
    bodyField(message, "msg_id") !== undefined && bodyField(message, "in_reply_to") === undefined;
  return isRequest && journal.replyTo(message) === undefined;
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

/** Returns the messages that arrived after the last request that the node replied to. */
function listUnhandled(journal: Journal, node: string, received: readonly SendEvent[]): readonly SendEvent[] {
  const repliedTo = new Set(
    journal
      .sentBy(node)
      .filter((message) => bodyField(message, "in_reply_to") !== undefined)
      .map((reply) => journal.requestOf(reply)),
  );
  return received.slice(received.findLastIndex((message) => repliedTo.has(message)) + 1);
}
