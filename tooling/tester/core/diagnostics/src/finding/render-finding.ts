/** Renders the text of a finding again, with other wording or another notation. */

import type { Phrase } from "../wording/phrase.ts";
import { type RenderOptions, render } from "../wording/render.ts";
import type { Finding } from "./finding.ts";
import type { Story, StoryCase, StoryStep } from "./story.ts";

/**
 * Returns a finding with all its text rendered again from its phrases. This can be slow: a finding explains
 * its further cases lazily, and rendering forces that work.
 */
export function renderFinding(finding: Finding, options: RenderOptions): Finding {
  const { summary } = finding.phrases;
  const details = dropOmitted(finding.phrases.details, options);
  return {
    ...finding,
    summary: render(summary, options),
    story: renderStory(finding.story, options),
    details: details.map((detail) => render(detail, options)),
    phrases: { summary, details },
  };
}

/** Renders all of a story's text again. This can be slow; see `renderFinding`. */
export function renderStory(story: Story, options: RenderOptions): Story {
  const { quotes: _oldQuotes, ...storyWithoutQuotes } = story;
  const quotes = dropOmitted(story.phrases.quotes, options);
  return {
    ...storyWithoutQuotes,
    headline: render(story.phrases.headline, options),
    because: render(story.phrases.because, options),
    steps: renderSteps(story.steps, options),
    ...(quotes.length === 0 ? {} : { quotes: quotes.map((quote) => render(quote, options)) }),
    others: story.others.map((other) => renderCase(other, options)),
    phrases: { ...story.phrases, quotes },
  };
}

/**
 * Drops phrases whose text was overridden with an empty string. Callers match lines to phrases by index, so
 * omitting a line also requires omitting its phrase.
 */
function dropOmitted(phrases: readonly Phrase[], options: RenderOptions): readonly Phrase[] {
  return phrases.filter((phrase) => render(phrase, options) !== "");
}

function renderCase({ phrases, steps }: StoryCase, options: RenderOptions): StoryCase {
  return {
    label: render(phrases.label, options),
    headline: render(phrases.headline ?? [], options),
    because: render(phrases.because, options),
    steps: renderSteps(steps, options),
    phrases,
  };
}

function renderSteps(steps: readonly StoryStep[], options: RenderOptions): readonly StoryStep[] {
  return steps.map((step) => ({ ...step, sentence: render(step.phrase, options) }));
}
