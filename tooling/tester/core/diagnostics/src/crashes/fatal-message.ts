/**
 * Finds the message that a node was handling when it crashed. Any of these clues identifies the message:
 *
 * 1. The crash output quotes the message: `No handler for {"id":14,"src":"n0",…}`
 * 2. The output quotes the message's type: `No handler for request type 'broadcast_ok'`
 * 3. The output names the handler: `main.(*server).handlePoll(…)`
 * 4. The message is the only input since the node's last output. It must also be an unanswered client
 *   request, or have arrived at the instant of the error.
 *
 * Arriving last is not enough, because a timer or an earlier handler can also raise an error. If the exit
 * time is unknown, only clues 1 and 2 apply, because any other message may have arrived after the crash.
 */

import {
  isClient,
  isUnanswered,
  isUnread,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";

export interface FatalMessage {
  readonly message: SendEvent;
  /**
   * Whether the message is an unanswered client request. Peer messages do not count, because a peer may set
   * `msg_id` without expecting a reply.
   */
  readonly awaitsReply: boolean;
  /** The line of the node's output that quotes the message or its type, if there is one. */
  readonly quotedIn: string | null;
}

export interface CrashOutput {
  /** The error message if there is one. Otherwise the last stdout and stderr lines, most useful first. */
  readonly lines: readonly string[];
  /** The stack trace text for the innermost frame in user code. */
  readonly frame: string;
  /** When the error was logged. A message that arrived later cannot have caused it. */
  readonly at: Nanoseconds;
  /** Whether the host reported that the error occurred in a timer callback. */
  readonly isInTimer: boolean;
}

/**
 * Matches the `id` and `src` at the start of a logged message. Accepts JSON, Python, Ruby, JavaScript and
 * Clojure notation.
 */
const QUOTED_ENVELOPE = /\bid\W{1,5}(\d+),\W{0,3}src\W{1,6}([\w-]+)/;

/** Matches words that typically appear in an error about an unsupported message type. */
const REJECTION =
  /\b(handler|unknown|unexpected|unhandled|unsupported|unrecogni[sz]ed|(un|not )implemented)\b/i;

/**
 * Matches quoted text. The lookahead lets matches overlap. Otherwise, in `can't handle 'read'`, the
 * apostrophe would consume the opening quote.
 */
const QUOTED_TEXT = /(["'`])(?=([^"'`]+)\1)/g;

/**
 * How far back to look for the fatal message. In real time, more messages arrive while the runtime prepares
 * its stack trace.
 */
const UNWINDING_NS: Nanoseconds = 5e7;

export function findFatalMessage(run: Run, node: string, crashOutput: CrashOutput): FatalMessage | null {
  const messageIndex = MessageIndex.of(run);
  const received = messageIndex
    .deliveriesTo(node)
    .filter(
      ({ message, position }) => messageIndex.timeAt(position) <= crashOutput.at && !isUnread(run, message),
    )
    .map(({ message }) => message);
  const blame = (message: SendEvent, quotedIn: string | null): FatalMessage => ({
    message,
    awaitsReply: isUnansweredClientRequest(run, message),
    quotedIn,
  });

  // Clue 1: the output quotes the message.
  for (const line of crashOutput.lines) {
    const quoted = findQuotedMessage(received, line);
    if (quoted !== undefined) return blame(quoted, line);
  }

  // Clue 2: the output quotes the message's type.
  const [error = ""] = crashOutput.lines;
  const lastAnsweredIndex = received.findLastIndex((message) => messageIndex.mayBeAnswered(message));
  const unhandled = received.slice(lastAnsweredIndex + 1);
  // If the exit time is unknown, take the first match instead of the last. Later messages may have arrived
  // after the crash.
  const quotedMessage = findByQuotedType(run.hasUntimedExits ? unhandled : unhandled.toReversed(), error);
  if (quotedMessage !== undefined) return blame(quotedMessage, error);
  if (run.hasUntimedExits) {
    const rejected = findByRejectedType(received, error);
    return rejected !== undefined && unhandled.includes(rejected) ? blame(rejected, null) : null;
  }

  // Clue 3: the stack frame names the handler of exactly one message.
  const frameWords = splitIdentifiers(crashOutput.frame);
  const isNamed = (message: SendEvent) => isNamedIn(frameWords, message);
  const batch = crashOutput.isInTimer ? [] : listLastBatch(messageIndex, unhandled);
  const named =
    pickIfSingle(batch.filter(isNamed)) ??
    pickIfSingle(received.filter((message) => isNamed(message) && isUnanswered(run, message)));
  if (named !== undefined) return blame(named, null);

  // Clue 4: the node received only one message since its last output.
  const onlyInput = pickIfSingle(batch);
  if (onlyInput === undefined) return null;
  const arrivedAtError = run.deliveries.get(onlyInput.id) === crashOutput.at;
  return arrivedAtError || isUnansweredClientRequest(run, onlyInput) ? blame(onlyInput, null) : null;
}

function isUnansweredClientRequest(run: Run, message: SendEvent): boolean {
  return isClient(message.src) && isUnanswered(run, message);
}

function pickIfSingle(messages: readonly SendEvent[]): SendEvent | undefined {
  return messages.length === 1 ? messages[0] : undefined;
}

/** Returns the last burst of received messages. The node sent nothing between their arrivals. */
function listLastBatch(messageIndex: MessageIndex, received: readonly SendEvent[]): readonly SendEvent[] {
  const last = received.at(-1);
  if (last === undefined) return [];
  const end = messageIndex.arrivalPosition(last);
  const earliest = messageIndex.positionAt(messageIndex.timeAt(end) - UNWINDING_NS);
  const lastSent = messageIndex.sentBetween(last.dest, earliest, end).at(-1);
  const start = lastSent === undefined ? earliest : messageIndex.sendPosition(lastSent);
  return received.filter((message) => messageIndex.arrivalPosition(message) >= start);
}

/** Finds the message whose envelope the line quotes. Nodes see the same message ids as the trace. */
function findQuotedMessage(received: readonly SendEvent[], line: string): SendEvent | undefined {
  const [, id, src] = QUOTED_ENVELOPE.exec(line) ?? [];
  if (id === undefined) return undefined;
  return received.find((message) => message.id === Number(id) && message.src === src);
}

/**
 * Finds a message whose type is quoted in `line`. The first matching quote wins, because later quotes may
 * list valid types: `unknown variant "x", expected "y"`.
 */
function findByQuotedType(messages: readonly SendEvent[], line: string): SendEvent | undefined {
  for (const [, , quoted] of line.matchAll(QUOTED_TEXT)) {
    const message = messages.find((each) => typeOf(each) === quoted);
    if (message !== undefined) return message;
  }
  return undefined;
}

/**
 * Handles errors that name a type without quotes, such as `unknown message type: read`. Returns the first
 * message of that type.
 */
function findByRejectedType(received: readonly SendEvent[], line: string): SendEvent | undefined {
  if (!REJECTION.test(line)) return undefined;
  // Check only the last word. Elsewhere, "read" or "send" is more likely a verb.
  const lastWord = line.match(/[\w-]+/g)?.at(-1);
  return received.find((message) => typeOf(message) === lastWord);
}

/**
 * Splits a frame into lowercase words: `main.(*server).handlePoll(…)` becomes ` main server handle poll `.
 * The outer spaces let `includes` match whole words. Paths are removed, because a folder is often named after
 * a message type, such as `broadcast`.
 */
function splitIdentifiers(frame: string): string {
  const withoutPaths = frame.replace(/\S*[\\/]\w+/g, "");
  const words = withoutPaths.replace(/([a-z])([A-Z])/g, "$1 $2").match(/[a-z]+/gi) ?? [];
  return ` ${words.join(" ").toLowerCase()} `;
}

function isNamedIn(frameWords: string, request: SendEvent): boolean {
  return typeOf(request) !== "" && frameWords.includes(splitIdentifiers(typeOf(request)));
}
