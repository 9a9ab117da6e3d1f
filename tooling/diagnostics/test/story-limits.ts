/** How long a story may be: a reader takes in a headline at a glance and its reason in one breath. */
import type { Finding } from "../src/finding.ts";

const MOST_WORDS = { headline: 15, because: 40 };
const MOST_STEPS = 12;

/** What is longer than that, in the findings and in all further cases that they tell. */
export function findOverlongStories(findings: readonly Finding[]): readonly string[] {
  return findings
    .flatMap(({ story }) => [story, ...story.others])
    .flatMap(({ headline, because, steps }) => [
      ...(wordsIn(headline) > MOST_WORDS.headline ? [headline] : []),
      ...(wordsIn(because) > MOST_WORDS.because ? [because] : []),
      ...(steps.length > MOST_STEPS ? [`${steps.length} steps: ${headline}`] : []),
    ]);
}

function wordsIn(text: string): number {
  return text.split(/\s+/).filter((word) => word !== "").length;
}
