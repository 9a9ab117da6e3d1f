/** Warns about what the log checker could not verify or had to assume. */
import type { KafkaAnalysis } from "@gossip-glomers/checkers";
import { type Finding, plainFinding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";

/** Warns if records could not be checked, because no poll succeeded or the history lacks the final polls. */
export function explainBlindSpot({ blindSpot, unseen }: KafkaAnalysis): readonly Finding[] {
  if (blindSpot === "no-poll")
    return [plainFinding("nothing-polled", "warning", { headline: phrase("no-poll-succeeded") })];
  if (blindSpot === null || unseen === null) return [];
  const count = [...unseen.messages.values()].reduce((sum, values) => sum + values.length, 0);
  const headline = phrase("final-polls-unrecorded", { count });
  return [plainFinding("unseen", "warning", { headline, because: [phrase("advice-add-history-txt")] })];
}

/** Warns that the checker treated polls that skipped ahead or went back as consumer rebalances. */
export function explainAllowedJumps({ allowed }: KafkaAnalysis): readonly Finding[] {
  const count = (allowed.get("poll-skip")?.length ?? 0) + (allowed.get("nonmonotonic-poll")?.length ?? 0);
  if (count === 0) return [];
  return [plainFinding("assumed", "warning", { headline: phrase("rebalances-assumed", { count }) })];
}
