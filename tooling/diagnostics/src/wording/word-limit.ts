/** Keeps the cause and the advice of a story short enough to be read at a glance. */
import { type Advice, listPhrases, type Phrase } from "./phrase.ts";
import { render } from "./render.ts";

/** About three lines of a terminal. */
const MAX_WORDS = 40;

/**
 * Keeps as many groups of phrases, from the first on, as fit into 40 words. A group that is too long is
 * skipped. Words are counted in the default wording, so every renderer shows the same phrases.
 */
export function fitWordLimit(...groups: readonly (Advice | undefined)[]): readonly Phrase[] {
  const kept: Phrase[] = [];
  let wordCount = 0;
  for (const group of groups) {
    const phrases = listPhrases(group);
    const added = render(phrases).match(/\S+/g)?.length ?? 0;
    if (wordCount + added > MAX_WORDS) continue;
    kept.push(...phrases);
    wordCount += added;
  }
  return kept;
}
