/**
 * Merges the same finding on several nodes. All nodes run the same program, so it is one bug.
 *
 *     n0 crashed: "index out of range [3]".
 *     n1 crashed: "index out of range [5]".     becomes a further case of the first
 *
 * Two findings are merged if their kinds match, and their headlines differ only in node names and numbers.
 */

import type { Finding } from "../finding/finding.ts";
import type { StoryCase } from "../finding/story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";

export function mergeAcrossNodes(findings: readonly Finding[]): readonly Finding[] {
  const merged = new Map<string | Finding, Finding>();
  for (const finding of findings) {
    const { kind, node, story } = finding;
    // Never merge a finding that has no node. Using the object itself as the map key keeps it separate.
    const key = node === undefined ? finding : `${kind} ${generalise(story.phrases.headline, node)}`;
    const earlier = merged.get(key);
    merged.set(key, earlier === undefined ? finding : merge(earlier, finding));
  }
  return [...merged.values()];
}

/**
 * Serializes a headline for comparison across nodes. Removes the node's name, all numbers, and any quoted
 * wrong value.
 */
function generalise(headline: Phrase, node: string): string {
  return JSON.stringify(headline, (name, param: unknown) => {
    if (typeof param === "number" || name === "found") return 0;
    return typeof param === "string" ? param.replaceAll(node, "").replace(/\d[\d.]*/g, "") : param;
  });
}

/** Adds `second` to the story of `first` as an additional case. */
function merge(first: Finding, second: Finding): Finding {
  const { story, node = "" } = second;
  const { alsoAt = [] } = first.story;
  const furtherCase: StoryCase = {
    label: story.headline,
    headline: "",
    because: story.because,
    steps: story.steps,
    phrases: { label: story.phrases.headline, headline: null, because: story.phrases.because },
  };
  // Two checkers may report the same problem on one node.
  const isNewNode = node !== first.node && !alsoAt.includes(node);
  const count = first.story.count + story.count;
  const summary = withCaseCount(first.phrases.summary, count);
  return {
    ...first,
    summary: render(summary),
    severity: second.severity === "error" ? "error" : first.severity,
    story: {
      ...first.story,
      alsoAt: isNewNode ? [...alsoAt, node] : alsoAt,
      others: [...first.story.others, furtherCase],
      count,
    },
    operations: [...first.operations, ...second.operations],
    messages: [...first.messages, ...second.messages],
    details: [...first.details, ...second.details],
    phrases: { summary, details: [...first.phrases.details, ...second.phrases.details] },
  };
}

/** Replaces the count in a finding's summary, which covers only one node's cases. */
function withCaseCount(summary: readonly Phrase[], count: number): readonly Phrase[] {
  const sentences = summary.filter(({ id }) => id !== "more-findings");
  return [...sentences, phrase("more-findings", { count: count - 1 })];
}
