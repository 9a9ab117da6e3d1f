/**
 * Recognises what all omissions of a run have in common. One missing record looks like a race or a lost
 * message, but a rule that holds for every poll points at the loop that builds the reply.
 *
 * If a key has offsets 0 to 3, a correct poll from offset 0 returns all four:
 *
 *     mistake                                   the poll returns    claim
 *     it starts after the requested offset      1, 2, 3             all-polls-start-late
 *     each record replaces the one before       3                   all-polls-return-one-record
 *     it stops before the end of the log        0, 1, 2             only-log-ends-never-polled
 *     no poll gets the start of the log         1, 2, 3             only-log-ends-never-polled
 *
 * A pattern must hold for the whole run, and account for the record at hand. Unlike those of
 * poll-patterns.ts, it is only the cause of a missing record, and other anomalies are still reported.
 */
import { bodyField, perRun, type Run } from "@gossip-glomers/checkers";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import type { LogEnd } from "./claims.ts";
import {
  type AcknowledgedExchange,
  findPoll,
  groupExchangesByKey,
  isAcknowledged,
  isDueAtSameNode,
  listAcknowledged,
  listPolls,
  readOffset,
  readValue,
} from "./exchanges.ts";
import type { Omission } from "./missing-record-cause.ts";

/** Fewer polls or keys may fit a pattern by chance. */
const MIN_EXAMPLES = 3;

/** What the clients saw of one key. */
interface ObservedLog {
  /** By ascending offset. */
  readonly sends: readonly AcknowledgedExchange[];
  readonly polls: readonly AcknowledgedExchange[];
  /** The sends whose value no poll returned. */
  readonly neverPolled: readonly AcknowledgedExchange[];
  /** False if a send got no acknowledgement. Its record may then be the true start or end of the log. */
  readonly areEndsKnown: boolean;
}

export function findOmissionPattern(run: Run, omission: Omission): Cause | undefined {
  return (
    explainExclusiveStart(run, omission) ??
    explainSingleRecordPolls(run, omission) ??
    explainMissingEnd(run, omission, "last") ??
    explainMissingEnd(run, omission, "first")
  );
}

/** The poll asked for exactly the record's offset, and polls always start one after the requested offset. */
function explainExclusiveStart(run: Run, { record, poll }: Omission): Cause | undefined {
  const requestedOffset = findPoll(run, poll.index, String(record.key))?.offset;
  if (requestedOffset !== record.offset) return undefined;
  const { count, areAllLate } = surveyNonEmptyPolls(run);
  if (!areAllLate || count < MIN_EXAMPLES) return undefined;
  return cause({ kind: "all-polls-start-late", count }, phrase("advice-poll-includes-offset"));
}

const surveyNonEmptyPolls = perRun((run) => {
  const nonEmpty = listPolls(run).filter(({ pairs }) => pairs.length > 0);
  const areAllLate = nonEmpty.every(({ offset, pairs }) => readOffset(pairs[0]) === (offset ?? 0) + 1);
  return { count: nonEmpty.length, areAllLate };
});

/** A node may return one record at a time, but then it must be the first that the client asked for. */
function explainSingleRecordPolls(run: Run, { nextOffset }: Omission): Cause | undefined {
  const wasSkipped = nextOffset !== undefined;
  if (!wasSkipped || listPolls(run).some(({ pairs }) => pairs.length > 1)) return undefined;
  const skipCount = findSkippingPolls(run).size;
  if (skipCount < MIN_EXAMPLES) return undefined;
  return cause({ kind: "all-polls-return-one-record", skipCount }, phrase("advice-append-each-record"));
}

/** Finds the requests whose reply began after a record that the polled node had itself acknowledged. */
const findSkippingPolls = perRun((run) => {
  const skipping: AcknowledgedExchange[] = [];
  for (const { sends, polls } of observeLogs(run).values()) {
    for (const poll of polls) {
      const firstOffset = readOffset(poll.pairs[0]);
      if (firstOffset === undefined) continue;
      const isSkipped = (send: AcknowledgedExchange) =>
        isDueAtSameNode(send, poll) && (send.offset ?? 0) < firstOffset;
      if (sends.some(isSkipped)) skipping.push(poll);
    }
  }
  // One poll asks for several keys.
  return new Set(skipping.map(({ request }) => request));
});

/** Polls returned everything except the same end of every log. */
function explainMissingEnd(run: Run, { record }: Omission, end: LogEnd): Cause | undefined {
  const logsByKey = observeLogs(run);
  const neverPolled = logsByKey.get(String(record.key))?.neverPolled ?? [];
  if (!neverPolled.some(({ offset }) => offset === record.offset)) return undefined;

  const logs = [...logsByKey.values()];
  const affected = logs.filter((log) => lacksOnlyEnd(log, end));
  const mayHideItsEnd = (log: ObservedLog) => !log.areEndsKnown && log.neverPolled.length === 0;
  const holdsForAllKeys = logs.every((log) => affected.includes(log) || mayHideItsEnd(log));
  // A key's only record is both its first and its last, so it is no evidence for either.
  const exampleCount = affected.filter(({ sends }) => sends.length > 1).length;
  if (!holdsForAllKeys || exampleCount < MIN_EXAMPLES) return undefined;

  const advice = phrase(end === "last" ? "advice-poll-reaches-end" : "advice-poll-reaches-start");
  return cause({ kind: "only-log-ends-never-polled", end, count: affected.length }, advice);
}

function lacksOnlyEnd({ sends, polls, neverPolled }: ObservedLog, end: LogEnd): boolean {
  const send = end === "last" ? sends.at(-1) : sends[0];
  if (send === undefined || neverPolled.length !== 1 || neverPolled[0] !== send) return false;
  // If the polls merely ended early, the last records are missing too, through no fault of the poll handler.
  return polls.some((poll) => isDueAtSameNode(send, poll));
}

/** Leaves out the keys without an acknowledged send. */
const observeLogs = perRun((run): ReadonlyMap<string, ObservedLog> => {
  const logs = new Map<string, ObservedLog>();
  for (const [key, exchanges] of groupExchangesByKey(run)) {
    const attempts = exchanges.filter(({ type }) => type === "send");
    const sends = attempts.filter(isAcknowledged).sort((a, b) => (a.offset ?? 0) - (b.offset ?? 0));
    if (sends.length === 0) continue;
    const polls = listAcknowledged(run, "poll", key);
    const polledValues = new Set(polls.flatMap(({ pairs }) => pairs.map(readValue)));
    const neverPolled = sends.filter(({ request }) => !polledValues.has(bodyField(request, "msg")));
    logs.set(key, { sends, polls, neverPolled, areEndsKnown: sends.length === attempts.length });
  }
  return logs;
});
