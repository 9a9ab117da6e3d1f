/**
 * Turns a plain message into a finding for programs. The playground imports this, so it must not need Node.
 */
import { truncate } from "../format.ts";
import type { ResultFinding } from "./result.ts";

const MAX_QUOTES = 20;
const MAX_TEXT_LENGTH = 500;

/** The first line of the message is the headline, and the others are quoted. */
export function describeMessage(kind: string, message: string): ResultFinding {
  const [headline = "", ...quotes] = message.trim().split("\n");
  return {
    kind,
    severity: "error",
    headline: shorten(headline),
    cause: "",
    file: null,
    line: null,
    steps: [],
    quotes: limitQuotes(quotes),
  };
}

/** Keeps both ends of a long output: a compiler prints its cause first, and a runtime often last. */
export function limitQuotes(quotes: readonly string[]): readonly string[] {
  if (quotes.length <= MAX_QUOTES) return quotes.map(shorten);
  const half = MAX_QUOTES / 2;
  return [...quotes.slice(0, half), "…", ...quotes.slice(-half)].map(shorten);
}

export function shorten(text: string): string {
  return truncate(text, MAX_TEXT_LENGTH);
}
