/**
 * Finds the message that a node was handling when it crashed.
 *
 * A node may have received many messages that it had not finished with, so the last one is a poor guess. The
 * node's own last words are better evidence: they may quote the message, or name its type or its handler.
 */

import { bodyField, type Run, typeOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";

export interface FatalMessage {
  readonly message: SendEvent;
  /** Whether it is a request that the node had not replied to. */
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

/** Returns null if the node had received no message. */
export function findFatalMessage(run: Run, node: string, lastWords: LastWords): FatalMessage | null {
  const journal = Journal.of(run);
  const received = journal
    .deliveriesTo(node)
    .filter(({ position }) => journal.timeAt(position) <= lastWords.at)
    .map(({ message }) => message);
  const isOpen = (message: SendEvent) =>
    bodyField(message, "msg_id") !== undefined &&
    bodyField(message, "in_reply_to") === undefined &&
    journal.replyTo(message) === undefined;

  for (const line of lastWords.lines) {
    const message = findQuotedMessage(received, line);
    if (message !== undefined) return { message, awaitsReply: isOpen(message), quotedIn: line };
  }

  const unhandled = listUnhandled(journal, node, received);
  const [error = ""] = lastWords.lines;
  const named = unhandled.findLast((message) => quotesType(error, message));
  if (named !== undefined) return { message: named, awaitsReply: isOpen(named), quotedIn: error };

  const frameWords = splitIdentifiers(lastWords.frame);
  const message =
    received.findLast((request) => isNamedIn(frameWords, request) && isOpen(request)) ??
    skipHandledReply(journal, guessByOrder(journal, unhandled), unhandled) ??
    received.at(-1);
  return message === undefined ? null : { message, awaitsReply: isOpen(message), quotedIn: null };
}

/** A delivered message has the id that the trace gives it. */
function findQuotedMessage(received: readonly SendEvent[], line: string): SendEvent | undefined {
  const [, id, src] = /["']id["']: ?(\d+), ?["']src["']: ?["']([^"']+)/.exec(line) ?? [];
  return id === undefined ? undefined : received.find((m) => m.id === Number(id) && m.src === src);
}

function quotesType(line: string, message: SendEvent): boolean {
  const type = typeOf(message);
  return type !== "" && ['"', "'", "`"].some((mark) => line.includes(mark + type + mark));
}

/** `main.(*server).handlePoll(…)` → ` main server handle poll `. Paths name the project, and are left out. */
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

/**
 * A sequential node dies of the first message that it has not handled. One-way messages leave no sign of
 * being handled, so of those the last one before the next request is the likeliest. If the node still
 * sent something after that request had arrived, it was not stuck there, and the last of all is likelier.
 */
function guessByOrder(journal: Journal, unhandled: readonly SendEvent[]): SendEvent | undefined {
  const firstRequest = unhandled.findIndex((message) => bodyField(message, "msg_id") !== undefined);
  const request = unhandled[firstRequest];
  if (request === undefined) return unhandled.at(-1);
  if (firstRequest === 0) return request;
  const lastSent = journal.sentBy(request.dest).at(-1);
  const hasMovedOn =
    lastSent !== undefined && journal.sendPosition(lastSent) > journal.arrivalPosition(request);
  return hasMovedOn ? unhandled.at(-1) : unhandled[firstRequest - 1];
}

/** A node has got past a reply if it called the same peer again. Then the latest reply is the better guess. */
function skipHandledReply(
  journal: Journal,
  guess: SendEvent | undefined,
  unhandled: readonly SendEvent[],
): SendEvent | undefined {
  if (guess === undefined || journal.requestOf(guess) === undefined) return guess;
  const laterReply = unhandled.findLast((message) => {
    const call = journal.requestOf(message);
    return call?.dest === guess.src && journal.sendPosition(call) > journal.arrivalPosition(guess);
  });
  return laterReply ?? guess;
}
