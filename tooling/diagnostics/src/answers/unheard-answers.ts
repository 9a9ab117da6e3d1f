/**
 * Answers that no client took for one: `in_reply_to` is missing, a string, or names another request; or the answer went to
 * somebody who had not asked, or under the client's own name. Maelstrom drops them without a word (MAELSTROM.md 7.1), so that in its results a node that
 * writes `"in_reply_to": "1"` looks like one that is slow.
 *
 * Only messages are looked at, so that a journal of the real Maelstrom will do.
 */

import { bodyField, getOrAdd, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import { type ExactJson, isClient, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { buildCase, type ClaimedCase } from "../finding/build-case.ts";
import { buildFindings, buildFindingsByNode } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { messageStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { bodyValue, phrase } from "../wording/phrase.ts";

const DROPPED = phrase("advice-client-drops-reply");
const OWN_NAME = phrase("advice-name-is-node-id");
const SWAP = phrase("advice-swap-src-and-dest");

/** A warning for each node that answered past its clients: Maelstrom does not mind, and waits until the time is up. */
export function tellUnheard(run: Run): readonly Finding[] {
  const nodeOf = ({ request }: Unheard) => request.dest;
  return buildFindingsByNode(run, "unheard-answer", "warning", unheardAnswers(run), nodeOf, (unheard) => {
    const { request, answer } = unheard;
    const { src: client, dest: node } = request;
    const { body, src, dest } = answer;
    const operation = [...run.operationEvents.values()].find(
      (carrier) => carrier.request === request.id && carrier.op.type !== "invoke",
    );
    const given = bodyField(answer, "in_reply_to");
    const sentence = phrase("step-unheard-answer", {
      node: src,
      to: dest === client ? null : dest,
      inReplyTo: given === undefined ? null : bodyValue(given),
    });
    const { headline, ...why } = whatIsWrong(unheard, given);
    return buildCase({
      ...why,
      headline: { ...headline, messages: [request.id, answer.id] },
      steps: [
        messageStep(run, request),
        { ...messageStep(run, answer), phrase: sentence, isWrong: true, isGuilty: true },
      ],
      ...{ at: answer.at, node, messages: [request.id, answer.id] },
      operations: operation === undefined ? [] : [operation.op.index],
      details: [
        phrase("detail-message", {
          number: answer.id,
          text: truncateLine(printExactJson({ src, dest, body })),
        }),
      ],
    });
  });
}

/** Clients take an answer from anybody. But no node can answer init for another one, so there a wrong src is a wrong name. */
export function tellWrongNames(run: Run): readonly Finding[] {
  const setUp = run.events.slice(
    0,
    Math.max(
      run.events.findIndex(({ kind }) => kind === "op"),
      0,
    ),
  );
  const sent = setUp.filter((event) => event.kind === "send");
  const anomalies = sent.flatMap((init) => {
    const answer = sent.find(({ dest }) => typeOf(init) === "init" && dest === init.src);
    if (answer === undefined || answer.src === init.dest) return [];
    const [node, messages] = [init.dest, [init.id, answer.id]];
    const headline = { kind: "has-another-name", node, text: answer.src, messages } as const;
    return buildCase({ headline, advice: OWN_NAME, steps: [], at: answer.at, node, messages });
  });
  return buildFindings(run, "wrong-name", "warning", anomalies);
}

function whatIsWrong({ request, msgId, answer }: Unheard, given: unknown): Omit<ClaimedCase, "steps"> {
  const { src: client, dest: node } = request;
  const named = { node, type: typeOf(request) };
  const wrongWay = (headline: Claim) => ({ headline, advice: [SWAP, DROPPED] });
  if (answer.src !== node) return wrongWay({ kind: "did-not-swap", ...named });
  if (answer.dest !== client) return wrongWay({ kind: "sent-it-to-another", node, client, to: answer.dest });
  const isText = typeof given === "string" && Number(given) === msgId;
  const text = firstWords(JSON.stringify(given) ?? "", 3);
  const headline: Claim =
    given === undefined
      ? { kind: "answered-nothing", ...named }
      : { kind: isText ? "answered-a-text" : "answered-another", ...named, text };
  const wanted = { kind: "has-msg-id", number: msgId, messages: [request.id] } as const;
  if (typeof given !== "number" || bodyField(answer, "msg_id") !== given)
    return { headline, claims: [wanted], advice: DROPPED };
  return {
    headline,
    claims: [wanted, { kind: "has-it-itself", number: given, messages: [answer.id] }],
    advice: phrase("advice-msg-id-overwritten"),
  };
}

/** A request that stayed without an answer, though its node sent one. */
export interface Unheard {
  readonly request: SendEvent;
  readonly msgId: number;
  /** The first that its client could not take for one. */
  readonly answer: SendEvent;
}

/** In the order in which clients asked. */
export const unheardAnswers: (run: Run) => readonly Unheard[] = perRun((run) => {
  const all = [...run.messages.values()];
  const answers = new Map<string, SendEvent[]>();
  const answersTo = (client: string, number: ExactJson = null): SendEvent[] =>
    getOrAdd(answers, `${client} ${printExactJson(number)}`, () => []);
  const asked: Omit<Unheard, "answer">[] = [];
  for (const message of all) {
    const [msgId, answered] = [bodyField(message, "msg_id"), bodyField(message, "in_reply_to")];
    if (answered !== undefined) answersTo(message.dest, answered).push(message);
    else if (isClient(message.src) && typeof msgId === "number") asked.push({ request: message, msgId });
  }
  const isRepeated = (message: SendEvent): boolean =>
    answersTo(message.dest, bodyField(message, "in_reply_to"))[0] !== message;
  const taken = new Set<SendEvent>();
  return asked.flatMap(({ request, msgId }) => {
    const { id, src: client } = request;
    // Another node may answer for the one that was asked.
    if (answersTo(client, msgId).some((one) => one.id > id && one.src !== client)) return [];
    const next = asked.find((one) => one.request.src === client && one.request.id > id);
    const until = next?.request.id ?? Number.POSITIVE_INFINITY;
    // What went to another client is missed by the one that had asked, and of no use to the other.
    const answer = all.find(
      (one) =>
        one.id > id &&
        one.id < until &&
        (one.dest === client || !taken.has(one)) &&
        isMeantFor(run, one, isRepeated(one), { request, msgId }),
    );
    if (answer === undefined) return [];
    taken.add(answer);
    return [{ request, msgId, answer }];
  });
});

/** Whether a message was to answer a request, though the client cannot know. */
function isMeantFor(
  run: Run,
  message: SendEvent,
  isRepeated: boolean,
  { request, msgId }: Omit<Unheard, "answer">,
): boolean {
  const { src, dest } = message;
  const [type, answered] = [bodyField(message, "type"), bodyField(message, "in_reply_to")];
  const isOfType = type === "error" || type === `${bodyField(request, "type")}_ok`;
  // A client answers nobody: its node wrote this, and swapped neither src nor dest.
  if (src === request.src) return dest === request.dest && answered === msgId;
  if (src !== request.dest) return false;
  if (dest === request.src) {
    const isEarlier = typeof answered === "number" && answered > 0 && answered < msgId;
    // An answer to an earlier request is late, and not wrong; unless that has had its answer.
    return answered === undefined ? isOfType : !isEarlier || isRepeated;
  }
  if (answered !== msgId || !isOfType) return false;
  // Several clients may wait with the same number; only an echo tells for whom of them it was.
  const [sent = null, received = null] = [request, message].map((one) => bodyField(one, "echo"));
  const hasEcho = received === null || printExactJson(received) === printExactJson(sent);
  // A reply to a client that had asked is where it belongs, even if it is late or another node was asked.
  const asked = Journal.of(run)
    .sentBy(dest)
    .findLast((earlier) => earlier.id < message.id && bodyField(earlier, "msg_id") === answered);
  const hadAsked = asked !== undefined && typeOf(asked) !== typeOf(message) && !isRepeated;
  return hasEcho && !hadAsked;
}
