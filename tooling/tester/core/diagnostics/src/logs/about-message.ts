/**
 * Quotes a node's log lines about the message blamed for a failure. The log often says why the node did
 * nothing:
 *
 *     stderr of n3 at 0.001 s: gossip from n0 failed with error 10: unknown message type gossip
 *
 * A line is about a message if it came before the node's next input, or if it names the message's type and
 * sender. For an unanswered request, we also quote the node's most frequent line during the wait.
 */
import {
  type ClientRequest,
  isBetweenNodes,
  isClient,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { findPrecedingInput } from "../evidence/request-trail.ts";
import type { Quote, Step } from "../finding/story.ts";
import type { FailureTopic } from "../finding/topic.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import {
  isPlainText,
  isPrintedMessage,
  type LogEntry,
  listEntries,
  listEntriesWhileOpen,
  MAX_SEARCHED_CHARS,
} from "./entries.ts";
import { findCountedError, isQuotedIn, quoteSourceLine, withoutNumbers } from "./logged-errors.ts";
import { quoteLogs } from "./stderr.ts";

/** A line logged later than this probably comes from a timer. */
const MAX_DELAY_NS: Nanoseconds = 1e8;

/**
 * Returns `ownQuotes` plus the log lines that relate to the story.
 *
 * @param sentences the story's sentences. Log lines quoted in these sentences are not added again.
 */
export function addLogQuotes(
  run: Run,
  { waiting }: FailureTopic,
  steps: readonly Step[],
  sentences: readonly Phrase[],
  ownQuotes: readonly Quote[],
): readonly Quote[] {
  const quotes = [...ownQuotes, ...quoteLogAbout(run, steps, [...sentences, ...ownQuotes])];
  const [first, ...repeats] = waiting === undefined ? [] : findMostRepeated(run, waiting);
  if (first === undefined || repeats.length === 0) return quotes;
  const line = truncateLine(first.line);
  const isRepeat = (quote: Quote): boolean =>
    quote.id === "detail-stderr" && withoutNumbers(quote.params.line) === withoutNumbers(line);
  const counted = phrase("detail-stderr-repeated", { node: first.node, count: repeats.length + 1, line });
  return [...quotes.filter((quote) => !isRepeat(quote)), counted];
}

/**
 * Groups the log lines that differ only in numbers, and returns the largest group. Skips errors, because
 * logged-errors.ts counts those for the whole run. Also skips a line that always follows a request from a
 * peer, such as a heartbeat, because that line is about the peer's request.
 */
function findMostRepeated(run: Run, request: ClientRequest): readonly LogEntry[] {
  const entries = listEntriesWhileOpen(run, request).filter(
    (entry) => isPlainText(entry) && findCountedError(run, entry) === null,
  );
  const groups = [...Map.groupBy(entries, ({ line }) => withoutNumbers(line)).values()];
  const related = groups.filter((group) => !group.every((entry) => followsPeerRequest(run, entry)));
  return related.sort((a, b) => b.length - a.length)[0] ?? [];
}

function followsPeerRequest(run: Run, { node, position }: LogEntry): boolean {
  const messageIndex = MessageIndex.of(run);
  const last = findPrecedingInput(run, node, position);
  if (last === undefined) return false;
  // Check every message that arrived at the same instant as `last`.
  const start = messageIndex.positionAt(messageIndex.timeAt(messageIndex.arrivalPosition(last)));
  const inputs = messageIndex.deliveriesBetween(node, start, position);
  return inputs.some(({ message }) => isBetweenNodes(message) && !messageIndex.isReply(message));
}

/**
 * Quotes the first error logged about the blamed step, or else the last line about it. Skips what `sentences`
 * already quote.
 */
function quoteLogAbout(run: Run, steps: readonly Step[], sentences: readonly Phrase[]): readonly Quote[] {
  const entries = findEntries(run, steps);
  for (const entry of entries) {
    const counted = findCountedError(run, entry);
    if (counted === null) continue;
    if (isQuotedIn(sentences, counted.error)) return [];
    return [{ ...counted.sentence, repeats: "log" }, ...quoteSourceLine(counted.error)];
  }
  const quoted = sentences.flatMap((fact) => (fact.id === "detail-stderr" ? fact.params.at : []));
  return quoteLogs(
    entries
      .slice(-1)
      .filter(isPlainText)
      .filter(({ at }) => !quoted.includes(at)),
  );
}

/**
 * Finds the log entries about the blamed step. If that step is a reply, looks for entries about the node's
 * earlier inputs instead. The bug may be in the handler of any of those inputs.
 */
function findEntries(run: Run, steps: readonly Step[]): readonly LogEntry[] {
  const rootCause = steps.find(({ isRootCause }) => isRootCause);
  if (rootCause === undefined) return [];
  const getMessage = ({ message }: Step) => (message === undefined ? undefined : run.messages.get(message));
  const blamedMessage = getMessage(rootCause);
  if (blamedMessage !== undefined && !isClient(blamedMessage.dest))
    return listEntriesAbout(run, blamedMessage);

  const earlier = steps.slice(0, steps.indexOf(rootCause)).flatMap((step) => getMessage(step) ?? []);
  const isSilent = rootCause.role === "silence";
  for (const message of earlier.filter(({ dest }) => dest === rootCause.node).toReversed()) {
    if (isClient(message.src) && !isSilent) continue;
    const entries = listEntriesAbout(run, message).filter(
      (entry) => isSilent || containsWord(entry, typeOf(message)) || findCountedError(run, entry) !== null,
    );
    if (entries.length > 0) return entries;
  }
  return [];
}

function listEntriesAbout(run: Run, message: SendEvent): readonly LogEntry[] {
  const messageIndex = MessageIndex.of(run);
  const arrival = messageIndex.arrivalPosition(message);
  const latest = messageIndex.timeAt(arrival) + MAX_DELAY_NS;
  const following = listEntries(run, message.dest)
    .filter(({ position, at }) => position > arrival && at <= latest)
    .filter((entry) => !isPrintedMessage(entry));
  const nextInput = messageIndex.deliveriesTo(message.dest).find(({ position }) => position > arrival);
  const immediate = following.filter(
    ({ position }) => nextInput === undefined || position < nextInput.position,
  );
  // In real time, the node may receive its next input before it logs this message. So also accept a later
  // line that names the message's type and sender.
  const isNamed = (entry: LogEntry) =>
    containsWord(entry, typeOf(message)) && containsWord(entry, message.src);
  const named = following.find(isNamed);
  return named === undefined || immediate.includes(named) ? immediate : [named];
}

function containsWord({ line }: LogEntry, word: string): boolean {
  const words = line.slice(0, MAX_SEARCHED_CHARS).split(/[^\w-]+/);
  return word !== "" && words.includes(word);
}
