/** Proofs of the facts about Kafka-style logs. kafka-trace.ts has the sends and polls that they search. */
import type { RecordParams } from "../../src/wording/phrases/kafka.ts";
import { findSend, listPolls, listSends, type RawPoll, returnsValue } from "./kafka-trace.ts";
import type { Proofs } from "./proof.ts";
import { listCompletions, type RawMessage, type RawTrace } from "./raw-trace.ts";

export const KAFKA_PROOFS: Proofs = {
  "all-sends-got-one-offset": ({ count, offset }, raw) => {
    const acknowledged = listSends(raw).filter(({ reply }) => reply?.body.type === "send_ok");
    return acknowledged.length === count && acknowledged.every((send) => send.offset === offset);
  },

  "all-polls-empty": (_, raw) => listPolls(raw).every(({ records }) => records.length === 0),

  // Each polled pair must match a send when read as [value, offset]. Sends that share an offset are exempt.
  "all-pairs-swapped": (_, raw) =>
    listPolls(raw).every(({ key, records }) =>
      records.every(({ offset, value }) => {
        const record = { key, value: String(offset) };
        return mayHaveOffset(raw, record, Number(value)) || sharesOffset(raw, record);
      }),
    ),

  "all-offsets-shifted": ({ shift }, raw) =>
    listPolls(raw).every(({ key, records }) =>
      records.every(({ offset, value }) => mayHaveOffset(raw, { key, value }, offset - shift)),
    ),

  "record-never-polled": (fact, raw) =>
    findSend(raw, fact)?.offset !== undefined &&
    !listPolls(raw, fact.key).some((poll) => returnsValue(poll, fact.value) && hasSucceeded(raw, poll)),

  "record-polled-only-by-failed-polls": (fact, raw) => {
    const polls = listPolls(raw, fact.key).filter((poll) => returnsValue(poll, fact.value));
    return polls.length > 0 && !polls.some((poll) => hasSucceeded(raw, poll));
  },

  "final-polls-ran-out": ({ client, count }, raw) => {
    const own = listPolls(raw).filter(({ request }) => request.src === client);
    const last = own.at(-1)?.request;
    const isNew = (key: string, value: string) =>
      !own.some((poll) => poll.request !== last && poll.key === key && returnsValue(poll, value));
    const fresh = own
      .filter(({ request }) => request === last)
      .flatMap(({ key, records }) => records.filter(({ value }) => isNew(key, value)));
    return count > 0 && fresh.length === count;
  },

  "no-sent-record-polled": (_, raw) =>
    listSends(raw).every(({ key, value }) => !listPolls(raw, key).some((poll) => returnsValue(poll, value))),

  "unsent-record-polled": (fact, raw) =>
    findSend(raw, fact) === undefined &&
    listPollsAnsweredBy(raw, fact).some((poll) => returnsValue(poll, fact.value)),

  "key-always-polled-empty": ({ key }, raw) => {
    const polls = listPolls(raw, key);
    const hasEmptyList = polls.some(({ reply }) => key in reply.body.msgs);
    return hasEmptyList && polls.every(({ records }) => records.length === 0);
  },

  "no-key-polled": (_, raw) =>
    listPolls(raw).every(
      (poll) => Object.keys(poll.reply.body.msgs).length === 0 || !hasSucceeded(raw, poll),
    ),

  "no-poll-succeeded": (_, raw) =>
    !listCompletions(raw).some(({ op }) => op.f === "poll" && op.type === "ok"),

  "commit-invented": (fact, raw, shown) =>
    shown.some((reply) => {
      const hasOffset = ({ body }: RawMessage) => body.offsets?.[fact.key] === fact.offset;
      const commits = raw.messages.filter(
        ({ body, sendPosition }) => body.type === "commit_offsets" && sendPosition < reply.sendPosition,
      );
      return reply.src === fact.node && hasOffset(reply) && !commits.some(hasOffset);
    }),
};

/** Whether a record was sent, and its send returned this offset or none. */
function mayHaveOffset(raw: RawTrace, record: RecordParams, offset: number): boolean {
  const send = findSend(raw, record);
  return send !== undefined && (send.offset === undefined || send.offset === offset);
}

function sharesOffset(raw: RawTrace, record: RecordParams): boolean {
  const send = findSend(raw, record);
  const sharing = listSends(raw).filter(({ key, offset }) => key === record.key && offset === send?.offset);
  return send !== undefined && sharing.length > 1;
}

function listPollsAnsweredBy(raw: RawTrace, fact: { key: string; node: string | null }): readonly RawPoll[] {
  return listPolls(raw, fact.key).filter(({ reply }) => reply.src === fact.node);
}

/** Whether the whole poll operation succeeded. Even an answered poll fails if the following commit fails. */
function hasSucceeded(raw: RawTrace, poll: RawPoll): boolean {
  return listCompletions(raw).some(({ op, request }) => op.type === "ok" && request === poll.request.id);
}
