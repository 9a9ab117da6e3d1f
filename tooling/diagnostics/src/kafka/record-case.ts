/**
 * Builds the case of an anomaly that concerns one record: its sends and polls, and the messages of its cause.
 *
 * A poll may return hundreds of records, so its step shows only what matters for this one, as in "n1 answers
 * c2's poll from offset 3 with offsets 3 and 5".
 */
import { type LogAnalysis, type Message, messagesOf } from "@gossip-glomers/checkers";
import type { Nanoseconds, Operation } from "@gossip-glomers/history";
import type { CauseWithFaults } from "../causes/restart.ts";
import { buildCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { stateCause } from "../finding/cause.ts";
import { listWitnessSteps, type WitnessOperation } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { findPoll } from "./exchanges.ts";
import { findSentRecord, keyParam, type LogRecord, recordParams, valueParam } from "./records.ts";
import type { OffsetRange } from "./wording.ts";

interface RecordAnomaly {
  readonly headline: Phrase;
  /** Its value is null if the anomaly concerns a whole key, and its key too if it concerns the whole run. */
  readonly record: LogRecord;
  /** The operations that contradict each other. The last one reveals the anomaly, and is marked as wrong. */
  readonly operations: readonly Operation[];
  readonly cause?: CauseWithFaults | undefined;
  /** The default names the record. */
  readonly label?: Phrase;
  /** The default is the time of the last operation. */
  readonly at?: Nanoseconds;
}

/** An operation takes up to two steps, and a story has room for twelve. */
const MAX_SHOWN_OPERATIONS = 6;

/** The offsets of a poll with more gaps are counted instead of listed. */
const MAX_LISTED_RANGES = 4;

export function buildRecordCase(analysis: LogAnalysis, anomaly: RecordAnomaly): FindingCase {
  const { headline, record, operations, cause } = anomaly;
  const last = operations.at(-1);
  const shown = operations
    .slice(0, MAX_SHOWN_OPERATIONS)
    .map((operation) => describeOperation(analysis, operation, record, operation === last));
  const key = record.key === null ? undefined : String(record.key);

  // Without its `messages`, the finding lists those of all operations, including the ones that have no step.
  const { messages: _, ...findingCase } = buildCase({
    headline,
    ...stateCause(cause),
    steps: listWitnessSteps(analysis.run, { operations: shown, cause, key }),
    label: anomaly.label ?? labelRecord(record),
    at: anomaly.at ?? last?.time ?? 0,
    operations: operations.map(({ index }) => index),
  });
  return findingCase;
}

/** A history without a trace has no clients, so this names the process instead. */
export function nameClient({ run }: LogAnalysis, { index, process }: Operation): string {
  return run.operationEvents.get(index)?.client ?? `process ${process}`;
}

/** Names the node that replied to an operation. A history without a trace has no nodes. */
export function nameReplier({ run }: LogAnalysis, operation: Operation | undefined): string | null {
  const event = operation ? run.operationEvents.get(operation.index) : undefined;
  const reply = event?.reply === undefined ? undefined : run.messages.get(event.reply);
  return reply?.src ?? event?.node ?? null;
}

export function labelRecord(record: LogRecord): Phrase {
  if (record.value === null) return phrase("label-key", { key: keyParam(record.key) });
  return phrase("label-record", recordParams(record));
}

function describeOperation(
  analysis: LogAnalysis,
  operation: Operation,
  record: LogRecord,
  isWrong: boolean,
): WitnessOperation {
  const { run } = analysis;
  const marks = isWrong ? { isWrong } : {};
  const isSuccessfulPoll = operation.f === "poll" && operation.type === "ok";
  if (!isSuccessfulPoll || record.key === null) return { operation, reply: marks };

  // The step of a poll's reply repeats the requested offset, so the request needs no step.
  const polls = analysis.logOperationAt.get(operation.index)?.polls ?? [];
  const reply = phrase("step-poll-reply", {
    node: nameReplier(analysis, operation),
    client: nameClient(analysis, operation),
    fromOffset: findPoll(run, operation.index, String(record.key))?.offset ?? null,
    content: summarizePoll(analysis, messagesOf(polls, record.key) ?? [], record),
  });
  return { operation, request: null, reply: { phrase: reply, ...marks } };
}

/** Describes what a poll returned, as far as it matters for one record: `offsets 0 to 6 and 8`. */
function summarizePoll(analysis: LogAnalysis, polled: readonly Message[], record: LogRecord): Phrase {
  const offsetsOfRecord = listOffsets(polled.filter(({ value }) => value === record.value));
  if (offsetsOfRecord.length > 0)
    return phrase("polled-record", { value: valueParam(record.value), offsets: offsetsOfRecord });

  const offsets = listOffsets(polled);
  if (offsets.length === 0) return phrase("polled-nothing", { key: keyParam(record.key) });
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
