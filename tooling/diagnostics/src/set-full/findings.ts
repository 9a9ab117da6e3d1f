/** What there is to say of a set: which values are missing in the end, and what set-full is blind to. */

import {
  type ElementOutcome,
  type ElementTimeline,
  identityOf,
  type Run,
  type SetHistory,
} from "@gossip-glomers/checkers";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { type Claim, claimToPhrase } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { fitWordLimit } from "../wording/word-limit.ts";
import { storyteller } from "./missing.ts";
import { NodeReads } from "./node-reads.ts";
import { oddReads } from "./odd-reads.ts";

/** So many missing values have stories; of those after them only the number counts. */
const MOST_STORIES = 100;

/** How long after the last add a read must begin to be one of the end, in ns: Maelstrom waits for 10 s. */
const QUIET = 1e9;

/** @param outcomes of every element that was added */
export function explainSet(
  run: Run,
  history: SetHistory,
  outcomes: readonly ElementOutcome[],
): readonly Finding[] {
  const byNode = new NodeReads(run, history.reads);
  const lost = outcomes.filter(({ outcome }) => outcome === "lost");
  const stale = overlooked(outcomes).filter(({ timeline }) => byNode.lacking(timeline).length > 0);
  const missing = new Set([...lost, ...stale].map(({ timeline }) => identityOf(timeline.element)));
  return [
    ...missingValues(run, byNode, lost, stale),
    ...(outcomes.every(({ outcome }) => outcome === "never-read") ? nothingToCheck(run) : []),
    ...(history.hasUnexpectedValues ? oddReads(run, history, missing) : []),
  ];
}

/**
 * Values that some nodes lack in the end though Maelstrom does not call them lost: it asks only whether the read that began
 * last lacks them, and chance decides which node that is of.
 */
function overlooked(outcomes: readonly ElementOutcome[]): readonly ElementOutcome[] {
  const ends = outcomes.map(({ timeline: { add } }) => (add.completion ?? add.invocation).time);
  const quiet = Math.max(...ends) + QUIET;
  return outcomes.filter(
    ({ outcome, timeline }) => outcome === "stable" && (timeline.lastAbsent?.invocation.time ?? 0) > quiet,
  );
}

function missingValues(
  run: Run,
  byNode: NodeReads,
  lost: readonly ElementOutcome[],
  stale: readonly ElementOutcome[],
): readonly Finding[] {
  if (lost.length + stale.length === 0) return [];
  const chosen = (missing: readonly ElementOutcome[]): readonly ElementTimeline[] =>
    missing.slice(0, MOST_STORIES).map(({ timeline }) => timeline);
  const [lostOnes, staleOnes] = [chosen(lost), chosen(stale)];
  const tell = storyteller(run, byNode, [...lostOnes, ...staleOnes]);
  const more: Claim = { kind: "more-values-missing", others: stale.length };
  const staleStories = staleOnes.map((timeline, place) => () => {
    const story = tell(timeline);
    if (place > 0) return story;
    // Where there is much to say of the cause, that matters more.
    return lost.length === 0
      ? { ...story, because: fitWordLimit(story.because, STALE) }
      : { ...story, headline: claimToPhrase(more), because: [STALE], claims: [more] };
  });
  const lostStories = lostOnes.map((one) => () => tell(one));
  const [moreLost, moreStale] = [lost.length - lostOnes.length, stale.length - staleOnes.length];
  return [
    ...buildFindings(run, "lost-element", "error", lostStories, [], moreLost),
    ...buildFindings(run, "stale-element", "warning", staleStories, [], moreStale),
  ];
}

const STALE = phrase("advice-maelstrom-misses-stale-reads");

function nothingToCheck(run: Run): readonly Finding[] {
  return buildFindings(run, "nothing-to-check", "warning", [{ headline: phrase("nothing-to-check") }]);
}
