/** The wording of phrases that any finding may have. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { joinWithAnd } from "../english.ts";
import { formatTime } from "../time.ts";

export const FINDING_WORDING = {
  "case-unexplained": "This case could not be explained.",
  /** The challenge supplies the text of these two phrases. */
  "challenge-unmet": (p: { text: string }): string => p.text,
  "challenge-demand": (p: { text: string }): string => p.text,
  "more-findings": (p: { count: number }): string =>
    p.count === 1 ? "There is 1 more finding." : `There are ${p.count} more findings.`,
  "advice-maelstrom-does-not-notice": "Maelstrom does not detect this.",
  /** The verbatim message of an exception in glomers or in a client. */
  "detail-error-message": (p: { text: string }): string => p.text,
  "detail-other-requests": (p: { node: string; messages: readonly number[] }): string =>
    `${p.messages.length === 1 ? "Message" : "Messages"} ${joinWithAnd(p.messages.map(String))} may belong to another request that ${p.node} was handling.`,
  "detail-unproven-replier": (p: { node: string; message: number }): string =>
    `Another node may have sent message ${p.message} in ${p.node}'s name. Maelstrom records only its src.`,
  "detail-stderr": (p: { node: string; at: Nanoseconds; line: string }): string =>
    `stderr of ${p.node} at ${formatTime(p.at)}: ${p.line}`,
  // "At least", because the trace truncates long logs.
  "detail-stderr-repeated": (p: { node: string; count: number; line: string }): string =>
    `stderr of ${p.node}, at least ${p.count} lines like this while the request waited: ${p.line}`,
  /** Stands in for a stored phrase that this release cannot render. */
  "stored-text": (p: { text: string }): string => p.text,
} as const;
