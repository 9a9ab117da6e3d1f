/**
 * Warns of a node whose polls never catch up with the records that other nodes acknowledged.
 *
 *     1 s   c1 -> n0   send 15 to key 7, which gets offset 4
 *     9 s   c2 -> n1   poll of key 7 from offset 4, answered with nothing
 *
 * Maelstrom is satisfied if any one poll returns a record, so a node that serves polls from an outdated copy
 * passes. A correct node may lag too, and may return only a part of what it has. So all of this must hold:
 *
 * - The run has no faults.
 * - The node's last poll of the key came long after the acknowledgement (settling-time.ts), asked for the
 *   record's offset or an earlier one, and got a reply without any record, of this key or another.
 * - None of the node's earlier polls returned that offset either.
 */
import { bodyField, groupBy, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { estimateSettlingTime } from "../evidence/settling-time.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { hasFaults } from "../steps/fault-steps.ts";
import { messageStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { listPhrases, phrase } from "../wording/phrase.ts";
import { type AcknowledgedExchange, listAcknowledged, listPolls, readOffset } from "./exchanges.ts";
import { explainLocalPoll } from "./replication.ts";

interface StalePoll {
  readonly poll: AcknowledgedExchange;
  /** The send of the first record that the poll should have returned. */
  readonly send: AcknowledgedExchange;
}

/** Returns one warning for each such node, with one case for each key. */
export function explainStalePolls(run: Run): readonly Finding[] {
  if (hasFaults(run)) return [];
  const settlingTime = estimateSettlingTime(run);
  // A poll of several keys is listed once for each key, and these entries share one reply.
  const polls = listPolls(run);
  const repliesWithRecords = new Set(polls.filter(({ pairs }) => pairs.length > 0).map(({ reply }) => reply));
  const stale: StalePoll[] = [];
  for (const pollsOfKeyAtNode of groupBy(polls, ({ node, key }) => `${node} ${key}`).values()) {
    const found = findStalePoll(run, pollsOfKeyAtNode, repliesWithRecords, settlingTime);
    if (found !== undefined) stale.push(found);
  }
  const getNode = ({ poll }: StalePoll) => poll.node;
  const explain = (found: StalePoll) => buildStalePollCase(run, found);
  return buildFindingsByNode(run, "stale-poll", "warning", stale, getNode, explain);
}

/** @param polls those of one key at one node; the last is examined */
function findStalePoll(
  run: Run,
  polls: readonly AcknowledgedExchange[],
  repliesWithRecords: ReadonlySet<SendEvent>,
  settlingTime: Nanoseconds,
): StalePoll | undefined {
  const poll = polls.at(-1);
  // A reply with records of any key may have been cut off at a size limit.
  if (poll === undefined || repliesWithRecords.has(poll.reply)) return undefined;
  const overdue = listAcknowledged(run, "send", poll.key).filter(({ node, offset, reply }) => {
    const isAskedFor = offset !== null && offset >= (poll.offset ?? 0);
    const hadTimeToReplicate = reply.at + settlingTime <= poll.request.at;
    return node !== poll.node && isAskedFor && hadTimeToReplicate;
  });
  if (overdue.length === 0) return undefined;
  const returnedOffsets = new Set(polls.flatMap(({ pairs }) => pairs.map(readOffset)));
  const send = overdue.find(({ offset }) => offset !== null && !returnedOffsets.has(offset));
  return send && { poll, send };
}

function buildStalePollCase(run: Run, { poll, send }: StalePoll): FindingCase {
  const { node, key } = poll;
  const record = { key, value: String(bodyField(send.request, "msg")) };
  const emptyPoll: Claim = {
    kind: "poll-empty-long-after-send",
    sendNode: send.node,
    age: poll.request.at - send.reply.at,
    messages: [send.request.id, poll.request.id],
  };
  const localPoll = explainLocalPoll(run, poll.request, poll.reply);
  const pollReply = phrase("step-poll-reply", {
    node: poll.reply.src,
    client: poll.request.src,
    fromOffset: poll.offset,
    content: phrase("polled-nothing", { key }),
  });
  return buildCase({
    headline: { kind: "record-never-polled-at-node", node, ...record },
    claims: [emptyPoll, ...(localPoll?.claims ?? [])],
    advice: [...listPhrases(localPoll?.advice), phrase("advice-maelstrom-does-not-notice")],
    steps: [
      messageStep(run, send.request),
      messageStep(run, send.reply),
      messageStep(run, poll.reply, { phrase: pollReply, isWrong: true, isGuilty: true }),
    ],
    label: phrase("label-record", record),
    at: poll.reply.at,
    node,
  });
}
