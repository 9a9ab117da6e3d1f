/** The limits that keep a story readable at a glance. */
import type { Finding } from "../src/finding/finding.ts";

const MAX_WORDS = { headline: 15, because: 40 };
const MAX_STEPS = 12;

/** Returns the texts that exceed a limit, in the findings and in all their further cases. */
export function findOverlongStories(findings: readonly Finding[]): readonly string[] {
  return findings
    .flatMap(({ story }) => [story, ...story.others])
    .flatMap(({ headline, because, steps }) => [
      ...(countWords(headline) > MAX_WORDS.headline ? [headline] : []),
      ...(countWords(because) > MAX_WORDS.because ? [because] : []),
      ...(steps.length > MAX_STEPS ? [`${steps.length} steps: ${headline}`] : []),
    ]);
}

function countWords(text: string): number {
  return text.split(/\s+/).filter((word) => word !== "").length;
}
