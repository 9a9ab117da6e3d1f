/**
 * Explains why a node's final polls missed a record that another poll returned.
 *
 *     c1 -> n0   send 15 to key 7, which gets offset 4
 *     c2 -> n1   poll of key 7 from offset 4, answered with nothing until the run ends
 */

import type { KafkaAnalysis, LogAnalysis, LogCase } from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { findReplyingNode } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { toRecordParams } from "../steps/log-records.ts";
import { phrase } from "../wording/phrase.ts";
import { explainOmission } from "./missing-records.ts";
import { buildRecordCase } from "./record-case.ts";

export function explainUnseenAtEnd({ log, unseenAtEnd, isByDefinition }: KafkaAnalysis): readonly Finding[] {
  const cases = unseenAtEnd.map((logCase) => () => buildUnseenCase(log, logCase));
  return buildFindings(log.run, "stale-poll", isByDefinition ? "error" : "warning", cases);
}

function buildUnseenCase(analysis: LogAnalysis, { key, values, operations }: LogCase): FindingCase {
  const record = { key, value: values[0] ?? null };
  const [send, poll] = operations;
  const node = findReplyingNode(analysis.run, poll);
  return buildRecordCase(analysis, {
    headline: phrase("final-polls-lack-record", { node, ...toRecordParams(record) }),
    record,
    operations,
    cause: send && poll && explainOmission(analysis.run, { ...record, send }, poll),
  });
}
