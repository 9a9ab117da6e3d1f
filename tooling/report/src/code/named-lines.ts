/** A race or a crash names its lines, so the reader need not search an execution for them. */

import type { Excerpt } from "./fold-loops.ts";
import { hasFact, isNamed } from "./lines.ts";

/** These show how the values of a named line came about. */
const PRECEDING_LINES = 3;

/** Keeps each named line, the lines just before it, and earlier lines with a fact. Without one, all is kept. */
export function keepNamedLines(excerpts: readonly Excerpt[]): readonly Excerpt[] {
  const naming = excerpts.filter(({ lines }) => lines.some(isNamed));
  if (naming.length === 0) return excerpts;
  return naming.map((excerpt) => {
    const lines = excerpt.lines.slice(0, excerpt.lines.findLastIndex(isNamed) + 1);
    const leadsToNamed = (index: number): boolean =>
      lines.slice(index, index + PRECEDING_LINES + 1).some(isNamed);
    return { ...excerpt, lines: lines.filter((line, index) => leadsToNamed(index) || hasFact(line)) };
  });
}
