/** Formats the lines and expressions of a program that the hooks have reported. */

import type { SourceLine, SourceLocation } from "@gossip-glomers/trace";
import type { FindingCase } from "../cases/build-findings.ts";
import type { Quote } from "../finding/story.ts";
import { firstWords } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

const MAX_EXPRESSION_WORDS = 3;

/** `main.go:41`. */
export function formatLine({ file, line }: SourceLocation): string {
  return `${file}:${line}`;
}

/**
 * Shortens an expression such as `s.logs[prefix + key + suffix]` for a sentence. The quoted line shows it in
 * full.
 */
export function formatExpression(expression: string): string {
  return firstWords(expression, MAX_EXPRESSION_WORDS);
}

/**
 * Quotes each distinct line once. Marks the first `listedCount` quotes with `repeats: "code"`, so that a
 * report can omit them if it already lists the code.
 */
export function quoteLines(
  lines: readonly SourceLine[],
  listedCount: number = lines.length,
): readonly Quote[] {
  const distinct = new Map(lines.map((line) => [formatLine(line), line.text]));
  return [...distinct].map(([line, text], index) => {
    const quote = phrase("detail-source-line", { line, text });
    return index < listedCount ? { ...quote, repeats: "code" } : quote;
  });
}

/** Returns the case fields that cite and quote these lines. */
export function citeLines(lines: readonly SourceLine[]): Pick<FindingCase, "details" | "lines"> {
  return { details: quoteLines(lines), lines };
}
