/** Trims a listing to the lines that a data race or a crash points to. */

import type { Excerpt } from "./fold-loops.ts";
import { hasFact, isNamed, precedesRegistration } from "./lines.ts";

/** Lines of context that show where a named line's values came from. */
const PRECEDING_LINES = 3;

/**
 * Keeps the lines that the story's steps point to, a few lines before each, and earlier lines with recorded
 * problems. If a handler was missing, also keeps the line that start-up had reached. If the story points to
 * no line, keeps everything.
 */
export function keepNamedLines(excerpts: readonly Excerpt[]): readonly Excerpt[] {
  const naming = excerpts.filter(({ lines }) => lines.some(isNamed));
  if (naming.length === 0) return excerpts;
  const startUps = excerpts.filter((each) => !naming.includes(each) && each.lines.some(precedesRegistration));
  const trimmed = naming.map((excerpt) => {
    const lines = excerpt.lines.slice(0, excerpt.lines.findLastIndex(isNamed) + 1);
    const leadsToNamed = (index: number): boolean =>
      lines.slice(index, index + PRECEDING_LINES + 1).some(isNamed);
    return { ...excerpt, lines: lines.filter((line, index) => leadsToNamed(index) || hasFact(line)) };
  });
  return [...startUps, ...trimmed];
}
