/**
 * Builds a `FindingCase` for an anomaly in one record. It shows the record's sends and polls, and the
 * messages that caused the anomaly.
 */

import type { LogAnalysis } from "@gossip-glomers/checkers";
import type { Nanoseconds, Operation } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import type { CauseWithFaults } from "../finding/cause.ts";
import { pickCaseFields } from "../finding/cause.ts";
import { describeOperation } from "../steps/describe-record.ts";
import type { RecordFocus } from "../steps/focus-kinds.ts";
import { type LogRecord, toKeyParam, toRecordParams } from "../steps/log-records.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

interface RecordAnomaly {
  readonly headline: HeadlinePhrase;
  /**
   * `record.value` is null if the anomaly concerns a whole key. `record.key` is null too if it concerns the
   * whole run.
   */
  readonly record: RecordFocus;
  /** The operations that contradict each other. The last one reveals the anomaly, and is marked as wrong. */
  readonly operations: readonly Operation[];
  /** Overrides `record` for the operations whose steps should show a different record. */
  readonly focusOf?: ReadonlyMap<Operation, RecordFocus>;
  readonly cause?: CauseWithFaults | undefined;
  /** Defaults to `labelRecord(record)`. */
  readonly label?: Phrase;
  /** The default is the time of the last operation. */
  readonly at?: Nanoseconds;
}

/** A story can show twelve steps, and each operation needs up to two. */
const MAX_SHOWN_OPERATIONS = 6;

export function buildRecordCase(analysis: LogAnalysis, anomaly: RecordAnomaly): FindingCase {
  const { headline, record, operations, focusOf, cause } = anomaly;
  const last = operations.at(-1);
  const shown = operations
    .slice(0, MAX_SHOWN_OPERATIONS)
    .map((operation) =>
      describeOperation(analysis, operation, focusOf?.get(operation) ?? record, operation === last),
    );
  const key = record.key === null ? undefined : String(record.key);

  // Drop `messages`, so that the finding lists the messages of all operations, including those without a
  // step.
  const { messages: _, ...findingCase } = buildCase({
    headline,
    ...pickCaseFields(cause),
    steps: listWitnessSteps(analysis.run, { operations: shown, cause, key }),
    label: anomaly.label ?? labelRecord(record),
    at: anomaly.at ?? last?.time ?? 0,
    operations: operations.map(({ index }) => index),
  });
  return findingCase;
}

export function labelRecord(record: LogRecord): Phrase {
  if (record.value === null) return phrase("label-key", { key: toKeyParam(record.key) });
  return phrase("label-record", toRecordParams(record));
}
