/**
 * Explains the histories on which Maelstrom's own analysis throws, or does not finish.
 *
 *     kind                what the nodes did
 *     phantom             a poll returned a value that no client sent
 *     negative-offset     a record has an offset below 0
 *     only-empty-polls    every poll of some key returned [] for it
 *     nothing-polled      no successful poll had any key
 *     huge-offset         a record has an offset of a million or more, such as a timestamp
 *
 * The first four make Maelstrom throw. Our checker detects them, and `REPORTS` lists their severities. A huge
 * offset only slows Maelstrom down, so it is detected here instead of in the checker.
 */

import {
  findObserver,
  type LogAnalysis,
  type LogCase,
  type MaelstromFailure,
  type MaelstromFailureKind,
} from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { explainStaleInput } from "../causes/service-reads.ts";
import { findReplyingNode } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { type LogRecord, toKeyParam, toRecordParams } from "../steps/log-records.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { buildRecordCase } from "./record-case.ts";

interface FailureReport {
  readonly severity: Finding["severity"];
  readonly advice: readonly Phrase[];
}

const REPORTS: { readonly [Kind in MaelstromFailureKind]: FailureReport } = {
  phantom: { severity: "error", advice: [] },
  "negative-offset": { severity: "warning", advice: [phrase("advice-count-from-zero")] },
  "only-empty-polls": { severity: "warning", advice: [phrase("advice-omit-empty-keys")] },
  "nothing-polled": { severity: "warning", advice: [] },
};

/**
 * Offsets this large make Maelstrom's analysis take minutes, because it fills a list from 0 to each key's
 * highest offset.
 */
const MIN_HUGE_OFFSET = 1_000_000;

export function explainMaelstromFailure(
  analysis: LogAnalysis,
  failure: MaelstromFailure,
  isByDefinition: boolean,
): readonly Finding[] {
  const { kind } = failure;
  const { severity, advice } = REPORTS[kind];
  let { cases } = failure;
  // Skip a key if clients sent records to it. A separate finding reports those records as missing.
  if (kind === "only-empty-polls") cases = cases.filter(({ key }) => !analysis.writerOf.has(key));
  const explanations = cases.map((logCase) => () => buildFailureCase(analysis, kind, logCase));
  // Warn that Maelstrom's analysis fails, unless this error makes the run invalid. In that case, the report
  // already gives the warning when it compares our verdict with Maelstrom's.
  const isNotedElsewhere = isByDefinition && severity === "error";
  const allAdvice = isNotedElsewhere ? advice : [phrase("advice-maelstrom-analysis-fails"), ...advice];
  return buildFindings(analysis.run, kind, severity, explanations, { advice: allAdvice });
}

export function explainHugeOffsets(analysis: LogAnalysis): readonly Finding[] {
  const cases: FindingCase[] = [];
  for (const [key, { log }] of analysis.orders) {
    const highest = log.at(-1);
    if (highest === undefined || highest.offset < MIN_HUGE_OFFSET) continue;
    const { offset } = highest;
    const record = { key, value: highest.values[0] ?? null };
    const headline = phrase("record-has-offset", { ...toRecordParams(record), offset });
    const operations = findObserver(analysis, key, record.value, offset);
    cases.push(buildRecordCase(analysis, { headline, record, operations }));
  }
  cases.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return buildFindings(analysis.run, "huge-offset", "warning", cases, {
    advice: phrase("advice-avoid-huge-offsets"),
  });
}

function buildFailureCase(analysis: LogAnalysis, kind: MaelstromFailureKind, logCase: LogCase): FindingCase {
  const { key, values, operations } = logCase;
  const record = { key, value: values[0] ?? null };
  const headline = describeFailure(analysis, kind, logCase, record);
  const poll = kind === "phantom" ? operations[0] : undefined;
  const cause = poll && explainStaleInput(analysis.run, poll, String(key));
  return buildRecordCase(analysis, { headline, record, operations, cause });
}

function describeFailure(
  analysis: LogAnalysis,
  kind: MaelstromFailureKind,
  { offsets = [], operations }: LogCase,
  record: LogRecord,
): HeadlinePhrase {
  switch (kind) {
    case "phantom":
      return phrase("unsent-record-polled", {
        ...toRecordParams(record),
        node: findReplyingNode(analysis.run, operations[0]),
      });
    case "negative-offset":
      return phrase("record-has-offset", { ...toRecordParams(record), offset: offsets[0] ?? 0 });
    case "only-empty-polls":
      return phrase("key-always-polled-empty", { key: toKeyParam(record.key) });
    case "nothing-polled":
      return phrase("no-key-polled");
  }
}
