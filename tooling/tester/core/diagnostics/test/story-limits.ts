/** The limit that keeps a diagram readable at a glance. */
import type { Finding } from "../src/finding/finding.ts";

const MAX_STEPS = 12;

/** Describes the stories with too many steps, in the findings and in all their further cases. */
export function findOverlongStories(findings: readonly Finding[]): readonly string[] {
  return findings
    .flatMap(({ story }) => [story, ...story.others])
    .filter(({ steps }) => steps.length > MAX_STEPS)
    .map(({ headline, steps }) => `${steps.length} steps: ${headline}`);
}
