/** Whose text an echo is, if it is not what its own client had sent, and how the node may have come to it. */
import {
  bodyField,
  type CompletedCall,
  echoOf,
  exchangeOf,
  formatValue,
  getOrAdd,
  type Identity,
  identityOf,
  perRun,
  type Run,
} from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";

/** The requests with each text; looked up when the first wrong echo is found, as most runs have none. */
const requestsByText = perRun((run) => {
  const byText = new Map<Identity, SendEvent[]>();
  for (const operation of run.history) {
    const request = operation.type === "invoke" ? exchangeOf(run, operation.index).request : undefined;
    if (request) getOrAdd(byText, identityOf(operation.value), (): SendEvent[] => []).push(request);
  }
  return byText;
});

/** @param areMany whether so many echoes are wrong that what they have in common is no chance */
export function whyWrong(run: Run, { completion }: CompletedCall, areMany: boolean): Cause {
  const journal = Journal.of(run);
  const { request, reply } = exchangeOf(run, completion.index);
  if (reply === undefined || request === undefined) return { claims: [] };
  const { dest: node } = request;
  const sameText = requestsByText(run).get(identityOf(echoOf(completion.value))) ?? [];
  const known = sameText.filter((one) => journal.arrivalPosition(one) < journal.sendPosition(reply));
  // A node that takes one request after the other may know only of those before it, and has answered them.
  const isOpen = (one: SendEvent) => {
    const answer = journal.replyTo(one);
    const isLeft = answer === undefined || journal.sendPosition(answer) > journal.sendPosition(reply);
    return one.dest === node && (isLeft || journal.arrivalPosition(one) > journal.arrivalPosition(request));
  };
  const other = known.findLast(isOpen) ?? known.at(-1);
  if (other === undefined) return leftOver(journal, request, reply);
  const [client, messages, number] = [other.src, [other.id], bodyField(request, "msg_id")];
  const isAlike = other.dest === node && client !== request.src && bodyField(other, "msg_id") === number;
  if (areMany && isAlike && typeof number === "number" && isKnownByNumber(run, node))
    return cause(
      { kind: "has-the-same-number", client, node, number, messages },
      phrase("advice-identify-request-by-src"),
    );
  return isOpen(other)
    ? cause({ kind: "was-there-at-once", client, node, messages }, phrase("advice-shared-variable"))
    : cause(
        { kind: "was-sent-before", client, other: other.dest, messages },
        phrase("advice-state-between-requests"),
      );
}

/** A text that was written over a longer one. */
function leftOver(journal: Journal, request: SendEvent, reply: SendEvent): Cause {
  const textOf = (message: SendEvent) => String(bodyField(message, "echo"));
  const [node, own, got] = [request.dest, textOf(request), textOf(reply)];
  const longer = journal
    .deliveriesTo(node)
    .findLast(
      ({ message, position: at }) =>
        at < journal.sendPosition(reply) && got === own + textOf(message).slice(own.length),
    );
  if (longer === undefined || got === own || !isClient(longer.message.src)) return { claims: [] };
  const named = { node, text: formatValue(textOf(longer.message)), messages: [longer.message.id] };
  return cause({ kind: "ends-like-the-last", ...named }, phrase("advice-reused-buffer"));
}

/** Whether a node gives one answer to all requests with the same msg_id, whoever sent them, and others to others. */
function isKnownByNumber(run: Run, node: string): boolean {
  const answers = new Map<string, Identity>();
  const isSame = run.history.every((operation) => {
    const request = operation.type === "ok" ? exchangeOf(run, operation.index).request : undefined;
    if (request?.dest !== node) return true;
    const [number, echo] = [String(bodyField(request, "msg_id")), identityOf(echoOf(operation.value))];
    return getOrAdd(answers, number, () => echo) === echo;
  });
  return isSame && new Set(answers.values()).size > 1;
}
