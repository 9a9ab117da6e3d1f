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
import { findCycleCases } from "./cycles.ts";
import { findDuplicateCases, findInconsistentOffsetCases } from "./offset-conflicts.ts";
import { findExternalOrderCases, findInternalOrderCases } from "./skips.ts";
import { findAbortedReadCases, findLostWriteCases, findPrecommittedReadCases } from "./visibility.ts";

/**
 * Returns the anomalies found, grouped by Jepsen's type names. `unseen` is handled separately, because it has
 * a different shape.
 */
export function findAnomalies(analysis: LogAnalysis): CasesByType {
  const withinPolls = findInternalOrderCases(analysis, "polls");
  const withinSends = findInternalOrderCases(analysis, "sends");
  const betweenPolls = findExternalOrderCases(analysis, "polls");
  const betweenSends = findExternalOrderCases(analysis, "sends");
  const byType: readonly (readonly [LogAnomalyName, readonly LogCase[]])[] = [
    ["duplicate", findDuplicateCases(analysis)],
    ["inconsistent-offsets", findInconsistentOffsetCases(analysis)],
    ["int-poll-skip", withinPolls.skips],
    ["int-nonmonotonic-poll", withinPolls.nonmonotonic],
    ["int-send-skip", withinSends.skips],
    ["int-nonmonotonic-send", withinSends.nonmonotonic],
    ["poll-skip", betweenPolls.skips],
    ["nonmonotonic-poll", betweenPolls.nonmonotonic],
    ["nonmonotonic-send", betweenSends.nonmonotonic],
    ["G1a", findAbortedReadCases(analysis)],
    ["precommitted-read", findPrecommittedReadCases(analysis)],
    ["lost-write", findLostWriteCases(analysis)],
    ...findCycleCases(analysis),
  ];
  return new Map(byType.filter(([, cases]) => cases.length > 0));
}

/**
 * Returns the anomaly types that a correct system can also produce, like Jepsen's `allowed-error-types`.
 *
 * Kafka does not isolate writes, so the sends of transactions interleave. And if consumers subscribe, a key
 * may move to another consumer and back between two polls, which a history does not record.
 */
export function listAllowedTypes({ history }: LogAnalysis): ReadonlySet<LogAnomalyName> {
  const hasSubscribers = history.some(({ f }) => f === "subscribe");
  return new Set(hasSubscribers ? ["int-send-skip", "poll-skip", "nonmonotonic-poll"] : ["int-send-skip"]);
}
