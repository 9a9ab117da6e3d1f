/**
 * Explains records that count as unseen although a poll returned them.
 *
 *     c2 -> n0   poll of key 7, answered with [[4,15]]
 *     c2 -> n0   commit_offsets {"7":4}, which fails or gets no reply
 *
 * A client commits what it has polled, as part of the same operation. If the commit fails, the history has a
 * failed poll without records. So the mistake is in the commit, and not in the poll.
 */
import { isExactList, type Run } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { messageStep, replyStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";
import { type AcknowledgedExchange, listAcknowledged, readOffset } from "./exchanges.ts";
import { labelRecord } from "./record-case.ts";
import { recordParams, type SentRecord, valueParam } from "./records.ts";

/** Finds the first poll whose reply has the record, whatever became of its operation. */
export function findPollOfRecord(run: Run, record: SentRecord): AcknowledgedExchange | undefined {
  return listAcknowledged(run, "poll", String(record.key)).find(
    (poll) => listOffsetsOfRecord(poll, record).length > 0,
  );
}

/** @param poll a poll that returned the record, but is not in the history as a success */
export function explainUncommittedPoll(
  run: Run,
  record: SentRecord,
  poll: AcknowledgedExchange,
): FindingCase {
  const pollReply = phrase("step-poll-reply", {
    node: poll.reply.src,
    client: poll.request.src,
    fromOffset: poll.offset,
    content: phrase("polled-record", {
      value: valueParam(record.value),
      offsets: listOffsetsOfRecord(poll, record),
    }),
  });
  const steps = [replyStep(run, record.send), messageStep(run, poll.reply, { phrase: pollReply })];
  const completion = [...run.operationEvents.values()].find(
    ({ op, request }) => request === poll.request.id && op.type !== "invoke",
  );
  if (completion !== undefined) steps.push(replyStep(run, completion.op, { isWrong: true }));
  return buildCase({
    headline: { kind: "record-polled-only-by-failed-polls", ...recordParams(record) },
    advice: phrase("advice-poll-needs-commit"),
    steps,
    label: labelRecord(record),
    at: completion?.op.time ?? poll.reply.at,
    node: poll.node,
  });
}

function listOffsetsOfRecord({ pairs }: AcknowledgedExchange, { value }: SentRecord): readonly number[] {
  return pairs
    .filter((pair) => isExactList(pair) && pair[1] === value)
    .flatMap((pair) => readOffset(pair) ?? []);
}
