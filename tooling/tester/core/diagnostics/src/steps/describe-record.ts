/**
 * Describes the steps of sends, polls and transactions.
 *
 * A poll may return hundreds of records, so its step focuses on one record: "n1 replies to c2's poll from
 * offset 3 with offsets 3 and 5". Without a trace, node names are unknown, so the step says "process 2's poll
 * returns offsets 3 and 5 of key 7".
 */

import {
  type Identity,
  identityOf,
  type LogAnalysis,
  type Message,
  messagesOf,
} from "@gossip-glomers/checkers";
import {
  type Datum,
  itemsOf,
  type Operation,
  type Run,
  type SendEvent,
  senderOf,
} from "@gossip-glomers/trace";
import { findPoll, listAcknowledged } from "../evidence/log-exchanges.ts";
import { findReplyingNode, nameClient } from "../evidence/operations.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { OffsetRange, SentOffset } from "../wording/phrases/kafka.ts";
import { describeLogRequest } from "./describe-log-request.ts";
import { describeError } from "./describe-operation.ts";
import type { RecordFocus } from "./focus-kinds.ts";
import { findSentRecord, type LogRecord, toKeyParam, toValueParam } from "./log-records.ts";
import type { WitnessOperation } from "./witness-operation.ts";

/** If a poll's offsets form more ranges than this, only their count is shown. */
const MAX_LISTED_RANGES = 4;

export function describeOperation(
  analysis: LogAnalysis,
  operation: Operation,
  record: RecordFocus,
  isWrong: boolean,
): WitnessOperation {
  // Omit the step for a poll request, because the reply's step already shows the requested offset.
  const isReplyEnough =
    findReplyingNode(analysis.run, operation) === null
      ? describeInvocation(analysis, operation, record) === undefined
      : isPollOfKey(operation, record);
  const focus = { on: "record", analysis, record } as const;
  return { operation, focus, request: isReplyEnough ? null : {}, reply: isWrong ? { isWrong } : {} };
}

function isPollOfKey({ f, type }: Operation, { key }: RecordFocus): boolean {
  return f === "poll" && type === "ok" && key !== null;
}

export function describeRecord(
  analysis: LogAnalysis,
  operation: Operation,
  focus: RecordFocus,
): Phrase | undefined {
  const node = findReplyingNode(analysis.run, operation);
  if (node === null) {
    const describe = operation.type === "invoke" ? describeInvocation : describeCompletion;
    return describe(analysis, operation, focus);
  }
  if (!isPollOfKey(operation, focus)) return undefined;
  const polls = analysis.logOperationAt.get(operation.index)?.polls ?? [];
  return phrase("step-poll-reply", {
    node,
    client: nameClient(analysis.run, operation),
    fromOffset: findPoll(analysis.run, operation.index, String(focus.key))?.offset ?? null,
    content: summarizePoll(analysis, messagesOf(polls, focus.key) ?? [], focus),
  });
}

/**
 * Quotes one `[offset, message]` pair from a poll reply verbatim, or says that the poll returned nothing for
 * `key`.
 */
export function describePolledPair(
  run: Run,
  reply: SendEvent,
  key: string,
  index: number,
): Phrase | undefined {
  const poll = listAcknowledged(run, "poll", key).find((exchange) => exchange.reply === reply);
  if (poll === undefined) return undefined;
  const content =
    poll.pairs.length === 0
      ? phrase("polled-nothing", { key })
      : phrase("polled-pair", { key, pair: bodyValue(poll.pairs[index]) });
  return phrase("step-poll-reply", {
    node: senderOf(reply),
    client: poll.request.src,
    fromOffset: poll.offset,
    content,
  });
}

/** Returns undefined for a poll, whose invocation has no arguments to show. */
function describeInvocation(
  analysis: LogAnalysis,
  operation: Operation,
  focus: RecordFocus,
): Phrase | undefined {
  if (operation.f === "poll") return undefined;
  const isRelevant = (key: Datum, message: Datum) =>
    analysis.identifyKey(key) === focus.key && isInFocus(identityOf(message), focus);
  const request = describeLogRequest(operation.value, true, isRelevant);
  return request && phrase("step-invokes", { client: nameClient(analysis.run, operation), request });
}

function describeCompletion(analysis: LogAnalysis, operation: Operation, focus: RecordFocus): Phrase {
  const { index, type, f, error } = operation;
  const { sends = [], polls = [] } = analysis.logOperationAt.get(index) ?? {};
  const isSingle = itemsOf(operation.value)?.length === 1;
  const sent: SentOffset[] = [];
  for (const { offset, value } of messagesOf(sends, focus.key) ?? []) {
    if (offset === null || !isInFocus(value, focus)) continue;
    sent.push({ offset, value: isSingle ? null : toValueParam(value) });
  }
  const polled = messagesOf(polls, focus.key) ?? [];
  const hasPolled = polled.length > 0 || (type === "ok" && f === "poll" && focus.key !== null);
  return phrase("step-log-completion", {
    client: nameClient(analysis.run, operation),
    noun: f === "poll" || (f === "send" && isSingle) ? f : "transaction",
    type,
    key: toKeyParam(focus.key),
    sent,
    polled: hasPolled ? summarizePoll(analysis, polled, focus) : null,
    reason: error === undefined ? null : describeError(error),
  });
}

function isInFocus(value: Identity, focus: RecordFocus): boolean {
  return value === focus.value || focus.otherValues?.includes(value) === true;
}

/** Summarizes a poll's result, as in `offsets 0 to 6 and 8`. Keeps only the details relevant to `record`. */
function summarizePoll(analysis: LogAnalysis, polled: readonly Message[], record: LogRecord): Phrase {
  const offsetsOfRecord = listOffsets(polled.filter(({ value }) => value === record.value));
  if (offsetsOfRecord.length > 0)
    return phrase("polled-record", { value: toValueParam(record.value), offsets: offsetsOfRecord });

  const offsets = listOffsets(polled);
  if (offsets.length === 0) return phrase("polled-nothing", { key: toKeyParam(record.key) });
  for (const [index, offset] of offsets.entries()) {
    const nextOffset = offsets[index + 1] ?? offset;
    if (nextOffset < offset) return phrase("polled-out-of-order", { offset, nextOffset });
  }

  const ranges = groupIntoRanges(offsets);
  if (ranges.length <= MAX_LISTED_RANGES) return phrase("polled-ranges", { ranges });
  const missingOffset = findSentRecord(analysis, record)?.offset ?? null;
  return phrase("polled-many", { count: offsets.length, missingOffset });
}

function listOffsets(polled: readonly Message[]): readonly number[] {
  return polled.flatMap(({ offset }) => offset ?? []);
}

function groupIntoRanges(ascendingOffsets: readonly number[]): readonly OffsetRange[] {
  const ranges: { first: number; last: number }[] = [];
  for (const offset of ascendingOffsets) {
    const range = ranges.at(-1);
    if (range?.last === offset - 1) range.last = offset;
    else ranges.push({ first: offset, last: offset });
  }
  return ranges;
}
