/**
 * Explains a retry that ended too soon, by the last related message that the sender handled before the next was due.
 *
 *     n1 → n0   gossip   msg_id 5   (lost, as its resend is)
 *     c1 → n1   read     msg_id 5   (marked: n1 never sends that gossip again)
 *
 * The program must have retried another message more often, and while its receiver was still cut off. Otherwise it may
 * have no retries, have used them up, or retry only when it hears from the receiver.
 */
import {
  bodyField,
  groupBy,
  isBetweenNodes,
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

/** @param attempts all messages with the value on one link, each of them lost */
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

  // A periodic timer shortens the first pause, so the pause after it is looked at too.
  const times = retries.slice(attempts.length - 1, attempts.length + 2).map(({ at }) => at);
  const pause = Math.max(...times.map((at, index) => at - (times[index - 1] ?? at)));
  const inputs = journal
    .deliveriesBetween(senderOf(lost), journal.sendPosition(lost), journal.positionAt(lost.at + pause) - 1)
    .map(({ message }) => message);

  const msgId = bodyField(lost, "msg_id");
  const answers = (input: SendEvent, test: (request: SendEvent) => boolean) => {
    const request = journal.requestOf(input);
    return request !== undefined && test(request);
  };
  const relations: readonly (readonly [Relation, (input: SendEvent) => boolean])[] = [
    ["in_reply_to", (input) => journal.isRequest(lost) && bodyField(input, "in_reply_to") === msgId],
    ["msg_id", (input) => journal.isRequest(lost) && bodyField(input, "msg_id") === msgId],
    ["same-value", (input) => answers(input, (request) => missing.spread.messages.includes(request))],
    ["other-value", (input) => answers(input, (request) => typeOf(request) === typeOf(lost))],
  ];
  for (const [relation, isRelated] of relations) {
    const last = inputs.findLast(isRelated);
    if (last === undefined) continue;
    const resendsAnswered = series.some((copies) => {
      const [first] = copies;
      const reply = first && journal.replyTo(first);
      const arrivedAt = reply && run.deliveries.get(reply.id);
      return arrivedAt !== undefined && copies.filter(({ at }) => at > arrivedAt).length > 1;
    });
    const stop = {
      node: senderOf(lost),
      to: lost.dest,
      value: missing.value,
      from: senderOf(last),
      type: typeOf(last),
      relation,
    };
    return {
      facts: [phrase("nodes-resend", { resendsAnswered }), phrase("stopped-resending", stop)],
      cited: [...(relation === "msg_id" ? [] : [journal.requestOf(last) ?? last]), last],
      endsInSilence: true,
    };
  }
  return undefined;
}

/** Groups the messages on each link by their first value, which a batch keeps while it grows. A heartbeat has none. */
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
