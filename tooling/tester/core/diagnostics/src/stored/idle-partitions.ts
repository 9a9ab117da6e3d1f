/**
 * Warns if the partitions in a Maelstrom run had no effect. Such a run does not test fault tolerance, and
 * Maelstrom gives no warning.
 */

import {
  findNodes,
  findPartitions,
  flagValue,
  type Run,
  type StoredRun,
  wasAttempted,
} from "@gossip-glomers/trace";
import { type Finding, plainFinding } from "../finding/finding.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export function findIdlePartitions({ journal, arguments: argv }: StoredRun, run: Run): readonly Finding[] {
  const wasStarted = wasAttempted(run, "partition");
  const wasRequested = flagValue(argv ?? [], ["--nemesis"])?.includes("partition");
  if (!wasStarted && !wasRequested) return [];
  const nodes = findNodes(run.messages.values());
  const partitions = findPartitions(run, nodes);
  if (partitions.length === 0) {
    if (wasStarted) return warn(phrase("no-nodes-separated"), phrase("advice-use-more-nodes"));
    return warn(phrase("no-partition-started"), phrase("advice-partition-starts-with-first-operation"));
  }
  if (journal === null) return [];
  const nodeSet = new Set(nodes);
  const nodeMessages = [...run.messages.values()].filter(
    ({ src, dest }) => nodeSet.has(src) && nodeSet.has(dest),
  );
  // A solution whose nodes never exchange messages is immune to partitions by design.
  if (nodeMessages.length === 0 || nodeMessages.some(({ id }) => !run.deliveries.has(id))) return [];
  const counts = { partitions: partitions.length, messages: nodeMessages.length };
  return warn(phrase("partitions-without-effect", counts), phrase("advice-run-longer"));
}

function warn(headline: HeadlinePhrase, advice: Phrase): readonly Finding[] {
  return [plainFinding("idle-partitions", "warning", { headline, because: [advice] })];
}
