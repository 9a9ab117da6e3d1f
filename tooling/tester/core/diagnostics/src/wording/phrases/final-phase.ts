/**
 * Phrases about the final phase. Their params come directly from the checker, so tests need not verify them
 * against the trace.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { formatTimes, withArticle } from "../english.ts";
import { formatReadResult, type ReadResult } from "../read-result.ts";
import { formatRoughDuration } from "../time.ts";

interface TwoReads {
  readonly key: string;
  readonly node: string;
  readonly result: ReadResult;
  readonly otherNode: string;
  readonly otherResult: ReadResult;
}

export const FINAL_PHASE_WORDING = {
  "final-request-unanswered": (p: { node: string; type: string }): string =>
    `${p.node} did not complete ${withArticle(p.type)} request in the final phase, although the cluster was healthy.`,
  "final-commit-unlisted": (p: { node: string; key: string }): string =>
    `${p.node} listed no committed offset for key ${p.key}, although it had acknowledged a commit.`,
  "final-commit-outdated": (p: { node: string; key: string }): string =>
    `${p.node} kept listing an outdated offset for key ${p.key}, although it had acknowledged a higher commit.`,
  "final-key-empty": (p: { node: string; key: string; writer: string }): string =>
    `${p.node} ended with nothing in key ${p.key}, although ${p.writer} had acknowledged a write to it.`,
  "totals-never-agreed":
    "An add with an unknown outcome may or may not count, but all nodes must count it alike. They still disagreed when the final phase ended.",
  "final-write-unread": (p: { node: string; key: string; writer: string }): string =>
    `${p.writer}'s write to key ${p.key} never became visible on ${p.node}, although the cluster was healthy.`,
  "final-overwrite-unread": (p: { node: string; writer: string }): string =>
    `That write was an overwrite: ${p.node} still returned the older value, which ${p.writer} had written.`,
  "final-question-repeated": (p: { attemptCount: number; duration: Nanoseconds }): string =>
    `At the end of the test, the last request shown was sent ${formatTimes(p.attemptCount)} in ${formatRoughDuration(p.duration)}.`,
  "final-request-refused-by-all": "Every node returned an error.",
  "txn-replicas-diverge": (p: TwoReads): string =>
    `Replicas diverge: ${p.node} ended with ${formatReadResult(p.result)} in key ${p.key}, and ${p.otherNode} with ${formatReadResult(p.otherResult)}.`,
  "advice-followers-may-refuse": "A follower may reject requests, but then its own state is not tested.",
} as const;
