/** Context. */
import { bodyField, exchangeOf, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { type Delivery, isBetweenNodes, isService, Journal } from "../evidence/journal.ts";
import { containsError, mentions } from "../evidence/message-body.ts";
import { mayStoreKey } from "../evidence/service-calls.ts";
import type { Step } from "../story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { abbreviateJson } from "../wording/values.ts";
import { formatBody, quotedStep } from "./quoted-steps.ts";

/** A wrong answer shows so many of the last exchanges before it, and a right one half as many. */
const MOST_EXCHANGES = 4;

/** What nodes asked services and each other while they worked on the answers of a story, about its key if it has one. */
export function exchangeSteps(run: Run, steps: readonly Step[], key?: string): readonly Step[] {
  const answers = steps.filter(({ role }) => role === "answer");
  const wrong = answers.find(({ isWrong }) => isWrong);
  // Without a key, the other answers are much like the wrong one.
  const others = answers.filter((step) => step !== wrong && key !== undefined);
  return (wrong === undefined ? [] : [wrong, ...others]).flatMap((step) => {
    const { request, reply } = exchangeOf(run, step.operation ?? -1);
    const all = exchangesBetween(run, request, reply, key);
    // Of many, errors say most.
    all.sort((one, other) => Number(containsError(one.body)) - Number(containsError(other.body)));
    return all.slice(-MOST_EXCHANGES / (step === wrong ? 1 : 2)).map((one) => quotedStep(run, one, key));
  });
}

/** Nothing in a message says for which request it was sent. So a reader is told if the node was handling several. */
export function warnOfOtherRequests(run: Run, added: readonly Step[], wrong?: Step): readonly Phrase[] {
  const journal = Journal.of(run);
  const { node = "", client } = run.operationEvents.get(wrong?.operation ?? -1) ?? {};
  const quoted = added.flatMap(({ message = -1 }) => run.messages.get(message) ?? []);
  const questions = quoted.flatMap((one) => journal.requestOf(one) ?? []).filter(({ src }) => src === node);
  const isOpen = ({ message, position: at }: Delivery) => {
    const reply = isClient(message.src) && message.src !== client ? journal.replyTo(message) : undefined;
    return (
      reply &&
      questions.some(
        (one) => at < journal.sendPosition(one) && journal.sendPosition(one) < journal.sendPosition(reply),
      )
    );
  };
  const note = phrase("detail-other-requests", { node });
  return questions.length > 0 && journal.deliveriesTo(node).some(isOpen) ? [note] : [];
}

/** The last message with content from each other node before a wrong answer. Nodes that gossip show their state in it. */
export function lastReceivedSteps(run: Run, steps: readonly Step[], key?: string): readonly Step[] {
  const journal = Journal.of(run);
  const { node = "", at = 0 } = steps.find(({ isWrong }) => isWrong) ?? {};
  const heard = journal
    .deliveriesTo(node)
    .filter(({ message }) => isBetweenNodes(message) && (run.deliveries.get(message.id) ?? at) < at);
  const last = new Map(heard.map(({ message }) => [`${message.src} ${typeOf(message)}`, message]));
  // Most requests about a key are for other clients, but an old reply may have been used for this one.
  const isAbout = (one: SendEvent) => !key || (journal.requestOf(one) && mentions(one, Number(key)));
  const telling = [...last.values()].filter((one) => formatBody(one, true) !== "" && isAbout(one));
  return telling.slice(-MOST_EXCHANGES / 2).map((message) => quotedStep(run, message));
}

function exchangesBetween(run: Run, request?: SendEvent, reply?: SendEvent, key?: string): SendEvent[] {
  if (request === undefined || reply === undefined) return [];
  const journal = Journal.of(run);
  const [from, to] = [journal.arrivalPosition(request), journal.sendPosition(reply)];
  // Keys of logs are strings, and the same number in a message is more likely an offset.
  const number = key !== undefined && mentions(request, key) ? key : Number(key);
  return journal.sentBetween(request.dest, from, to).flatMap((question) => {
    const answer = isClient(question.dest) ? undefined : journal.replyTo(question);
    if (answer === undefined || journal.arrivalPosition(answer) > to) return [];
    if (isService(question.dest))
      return !key || mayStoreKey(abbreviateJson(bodyField(question, "key")), key) ? [answer] : [];
    const isAbout = !key || [question, answer].some((one) => mentions(one, key) || mentions(one, number));
    if (!isAbout || question.dest === question.src) return [];
    const inner = isClient(request.src) ? exchangesBetween(run, question, answer, key) : [];
    return [question, ...inner, ...(formatBody(answer, true) === "" ? [] : [answer])];
  });
}
