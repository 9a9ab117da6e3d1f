/** Tells which of the first questions a finding answers. For two kinds, that depends on the case. */

import { getTraits, type Question } from "../finding/traits.ts";
import type { Finding } from "../finding.ts";

const STORM_HEADLINES: ReadonlySet<string> = new Set(["message-storm", "standstill-storm"]);

export function isStormFinding(finding: Finding): boolean {
  return questionAnsweredBy(finding) === "storm";
}

/** Returns null for a finding that answers none of the questions, such as an anomaly of the workload. */
export function questionAnsweredBy(finding: Pick<Finding, "kind" | "story">): Question | null {
  const { id } = finding.story.phrases.headline;
  // Too many messages and too much output share one kind.
  if (finding.kind === "flood" && !STORM_HEADLINES.has(id)) return "bad-output";
  // A reply to a client that never asked is misaddressed rather than late.
  if (id === "reply-unrequested") return "bad-output";
  return getTraits(finding).question;
}
