/** Turns phrases into text. No other file reads the wording table. */
import { type Datum, readEdn } from "@gossip-glomers/history";
import type { Finding } from "../finding.ts";
import type { Story, StoryCase, StoryStep } from "../story.ts";
import {
  listPhrases,
  type Params,
  type Phrase,
  type PhraseId,
  type PhraseOf,
  type Renderer,
} from "./phrase.ts";
import { WORDING } from "./table.ts";

/** A fixed text, or a function of the params. */
type Entry<Id extends PhraseId> = string | ((params: Params[Id], renderer: Renderer) => string);

/** Other wording for some ids. An empty string leaves the phrase out. */
export type Overrides = { readonly [Id in PhraseId]?: Entry<Id> };

export interface RenderOptions {
  readonly overrides?: Overrides;
  /** Prints a value from the history. The default is EDN, as in history.edn. */
  readonly formatValue?: (value: Datum) => string;
}

/** Renders one phrase, or several with a space between them. */
export function render(phrases: Phrase | readonly Phrase[], options: RenderOptions = {}): string {
  const { overrides = {}, formatValue } = options;
  const renderer: Renderer = {
    phrase: (phrase) => renderPhrase(phrase, overrides, renderer),
    value: ({ edn }) => (formatValue === undefined ? edn : formatValue(readEdn(edn))),
  };
  return listPhrases(phrases)
    .map(renderer.phrase)
    .filter((text) => text !== "")
    .join(" ");
}

function renderPhrase<Id extends PhraseId>(
  { id, params }: PhraseOf<Id>,
  overrides: Overrides,
  renderer: Renderer,
): string {
  const table: { readonly [Each in PhraseId]: Entry<Each> } = WORDING;
  const entry: Entry<Id> = overrides[id] ?? table[id];
  return typeof entry === "string" ? entry : entry(params, renderer);
}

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

/** Returns a story with all its text rendered again. Like `renderFinding`, it forces the lazy cases. */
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
 * Drops the phrases that an empty override leaves out. Callers pair lines with their phrases by index, so a
 * phrase must go together with its line.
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
