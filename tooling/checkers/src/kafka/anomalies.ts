/**
 * The anomalies of replicated logs, as in Jepsen's `tests.kafka` (MAELSTROM.md 14). Each message must have
 * one offset, polls must return messages in order and without gaps, and no acknowledged message may be lost.
 *
 * messages.ts parses operations, and analysis.ts and version-order.ts index them. The other files each find
 * one family of anomalies.
 */

import type { LogAnomalyName } from "../anomaly-names.ts";
import type { LogAnalysis } from "./analysis.ts";
import type { CasesByType, LogCase } from "./cases.ts";
import { cycleCases } from "./cycles.ts";
import { duplicateCases, inconsistentOffsetCases } from "./offset-conflicts.ts";
import { externalOrderCases, internalOrderCases } from "./skips.ts";
import { g1aCases, lostWriteCases } from "./visibility.ts";

/**
 * Returns the cases of each type that occurs, by Jepsen's names. `unseen` has another shape and is separate.
 */
export function findAnomalies(analysis: LogAnalysis): CasesByType {
  const withinPolls = internalOrderCases(analysis);
  const betweenPolls = externalOrderCases(analysis, "polls");
  const betweenSends = externalOrderCases(analysis, "sends");
  const byType: readonly (readonly [LogAnomalyName, readonly LogCase[]])[] = [
    ["duplicate", duplicateCases(analysis)],
    ["inconsistent-offsets", inconsistentOffsetCases(analysis)],
    ["int-poll-skip", withinPolls.skips],
    ["int-nonmonotonic-poll", withinPolls.nonmonotonic],
    ["poll-skip", betweenPolls.skips],
    ["nonmonotonic-poll", betweenPolls.nonmonotonic],
    ["nonmonotonic-send", betweenSends.nonmonotonic],
    ["G1a", g1aCases(analysis)],
    ["lost-write", lostWriteCases(analysis)],
    ...cycleCases(analysis),
  ];
  return new Map(byType.filter(([, cases]) => cases.length > 0));
}
