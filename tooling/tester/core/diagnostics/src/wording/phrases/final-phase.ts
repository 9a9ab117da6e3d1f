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

interface LostWrite {
  /** The node that returned the older value. */
  readonly node: string;
  readonly writer: string;
  readonly key: string;
  readonly value: string;
  readonly olderValue: string;
}

export const FINAL_PHASE_WORDING = {
  "final-request-unanswered": (p: { node: string; type: string }): string =>
    `${p.node} did not complete ${withArticle(p.type)} request in the final phase, although the cluster was healthy.`,
  "final-commit-unlisted": (p: { node: string; key: string }): string =>
    `${p.node} listed no committed offset for key ${p.key}, although it had acknowledged a commit.`,
  "final-commit-outdated": (p: { node: string; key: string }): string =>
    `${p.node} kept listing an outdated offset for key ${p.key}, although it had acknowledged a higher commit.`,
  "final-commit-of-other-client": (p: { committer: string; asker: string }): string =>
    `${p.committer} committed, and ${p.asker} asked. A key has one committed offset, whichever client commits or asks.`,
  "final-write-lost": (p: LostWrite): string => {
    const subject = p.node === p.writer ? "" : ` ${p.node}`;
    return `Lost write: ${p.writer} acknowledged value ${p.value} for key ${p.key}, but${subject} ended with the older value ${p.olderValue}.`;
  },
  "final-write-came-later": (p: LostWrite): string =>
    `${p.writer} already had value ${p.olderValue} when it was asked to write value ${p.value}, so the new value must win.`,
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
