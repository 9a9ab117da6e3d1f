/**
 * Explains why a node stopped retrying too soon. Looks for an incoming message that may have cancelled the
 * next retry before it was due.
 *
 *     n1 → n0   gossip      msg_id 5        (lost, as its resend is)
 *     n2 → n1   gossip_ok   in_reply_to 5   (marked: n1 never sends that gossip again)
 *
 * Only a reply that could be mistaken for the missing acknowledgement counts: it names the lost message's id,
 * confirms the same value, or comes from the same receiver. Anything else may have arrived then by chance.
 *
 * We first need evidence that another retry was due. So we look for a longer series of retries to an
 * unreachable receiver, anywhere in the run. Without this evidence, the program may never retry, may have
 * reached its retry limit, or may retry only after hearing from the receiver.
 *
 * A busy node receives related messages all the time. So a kind of message is ruled out if the sender ever
 * resent after receiving one. If two kinds remain, there is no explanation.
 */
import {
  bodyField,
  getOrAdd,
  groupBy,
  isBetweenNodes,
  type Journal,
  perRun,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/history";
import { ValueFlow } from "../../evidence/value-flow.ts";
import type { Cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import type { Relation } from "../../wording/phrases/set-full.ts";
import type { MissingValue } from "../missing-value.ts";

/**
 * How a received message relates to the lost message. `other-value` means that the lost message's destination
 * replied about a different value.
 */
type InputKind = Exclude<Relation, "msg_id">;

interface Suspect {
  readonly input: SendEvent;
  readonly kind: InputKind;
}

/** @param attempts every attempt to send the value over one link. All of them were lost. */
export function explainStoppedResending(
  missing: MissingValue,
  attempts: readonly SendEvent[],
): Cause | undefined {
  const { run, journal } = missing.flow;
  const lost = attempts.at(-1);
  const series = listSeries(run);
  const isLongerRetry = (copies: readonly SendEvent[]) =>
    copies.length > attempts.length &&
    copies.slice(0, Math.max(attempts.length, 2)).every(({ id }) => run.drops.has(id));
  const retries = series.find(isLongerRetry);
  if (lost === undefined || retries === undefined) return undefined;

  // Estimate when the next retry was due. A periodic timer can fire right after the first send, and make one
  // interval misleadingly short. So take the longer of two consecutive intervals.
  const times = retries.slice(attempts.length - 1, attempts.length + 2).map(({ at }) => at);
  const pause = Math.max(...times.map((at, index) => at - (times[index - 1] ?? at)));
  const inputs = journal
    .deliveriesBetween(senderOf(lost), journal.sendPosition(lost), journal.positionAt(lost.at + pause) - 1)
    .map(({ message }) => message);

  const suspect = chooseSuspect(missing, lost, inputs);
  if (suspect === undefined) return undefined;
  const { input, kind } = suspect;
  const resendsAnswered = series.some((copies) => {
    const [first] = copies;
    const reply = first && journal.replyTo(first);
    const arrivedAt = reply && run.deliveries.get(reply.id);
    return arrivedAt !== undefined && copies.filter(({ at }) => at > arrivedAt).length > 1;
  });
  const stop = phrase("stopped-resending", {
    node: senderOf(lost),
    to: lost.dest,
    value: missing.value,
    from: senderOf(input),
    type: typeOf(input),
    relation: kind,
  });
  return {
    facts: [phrase("nodes-resend", { resendsAnswered }), stop],
    cited: [journal.requestOf(input) ?? input, input],
    endsInSilence: true,
  };
}

/**
 * Picks the received message most likely to have cancelled the retry. If several are of the same kind, picks
 * the first, since the retry was already cancelled when the others arrived.
 */
function chooseSuspect(
  { flow, spread }: MissingValue,
  lost: SendEvent,
  inputs: readonly SendEvent[],
): Suspect | undefined {
  const sender = senderOf(lost);
  const harmless = getOrAdd(getHarmlessKindsByNode(flow.run), sender, () => findHarmlessKinds(flow, sender));
  const suspects: Suspect[] = [];
  for (const input of inputs) {
    const kind = classifyInput(flow.journal, input, lost, (request) => spread.messages.includes(request));
    if (kind !== undefined && !harmless.has(kind)) suspects.push({ input, kind });
  }
  const [first] = suspects;
  return suspects.every(({ kind }) => kind === first?.kind) ? first : undefined;
}

/** Says how an input is related to a lost message, if at all. */
function classifyInput(
  journal: Journal,
  input: SendEvent,
  lost: SendEvent,
  hasValue: (request: SendEvent) => boolean,
): InputKind | undefined {
  const hasLostId = journal.isRequest(lost) && bodyField(input, "in_reply_to") === bodyField(lost, "msg_id");
  if (hasLostId) return "in_reply_to";
  const request = journal.requestOf(input);
  if (request !== undefined && hasValue(request)) return "same-value";
  const answersSameType = request !== undefined && typeOf(request) === typeOf(lost);
  return answersSameType && senderOf(input) === lost.dest ? "other-value" : undefined;
}

const getHarmlessKindsByNode = perRun(() => new Map<string, ReadonlySet<InputKind>>());

/**
 * Finds the kinds of input that do not cancel a retry: the node received such an input, and still resent a
 * lost message.
 */
function findHarmlessKinds(flow: ValueFlow, node: string): ReadonlySet<InputKind> {
  const { run, journal } = flow;
  const kinds = new Set<InputKind>();
  for (const copies of listSeries(run)) {
    for (const [index, lost] of copies.entries()) {
      const resend = copies[index + 1];
      if (resend === undefined || senderOf(lost) !== node || !run.drops.has(lost.id)) continue;
      const [value] = flow.carriedBy(lost);
      const hasValue = (request: SendEvent) => flow.carriedBy(request).some((carried) => carried === value);
      for (const { message } of journal.deliveriesBetween(
        node,
        journal.sendPosition(lost),
        journal.sendPosition(resend),
      )) {
        const kind = classifyInput(journal, message, lost, hasValue);
        if (kind !== undefined) kinds.add(kind);
      }
    }
  }
  return kinds;
}

/**
 * Groups messages into series of retries, by link and first value. The first value stays the same even if a
 * retried batch grows. Skips messages without values, such as heartbeats.
 */
const listSeries = perRun((run): readonly (readonly SendEvent[])[] => {
  const flow = ValueFlow.of(run);
  const carriers = [...run.messages.values()].filter(
    (message) =>
      isBetweenNodes(message) && !flow.journal.isReply(message) && flow.carriedBy(message).length > 0,
  );
  const identify = (message: SendEvent) =>
    `${senderOf(message)} ${message.dest} ${flow.carriedBy(message)[0]?.value}`;
  return [...groupBy(carriers, identify).values()];
});
