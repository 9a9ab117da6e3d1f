/**
 * Records why a challenge part did not pass, alongside the run that decided it. The trace is not enough: it
 * does not name the challenge, and a valid run may still violate a requirement or miss a limit.
 */
import type { Finding } from "@gossip-glomers/diagnostics";
import { type Files, joinPath } from "@gossip-glomers/trace";
import { readJson } from "./json-file.ts";
import { isText, listOf, nullable, objectWith, optional } from "./shapes.ts";
import { isFinding, replaceUnknownPhrases } from "./stored-findings.ts";

export const PART_FILE = "row.json";

export interface StoredPart {
  /** Such as `3c`. */
  readonly challenge: string;
  /** The name of the run, such as `smoke` or `official`. */
  readonly run: string;
  readonly outcome: "failed" | "not judged";
  /** The reasons why the part did not pass, in the short wording of the results table. */
  readonly shortfalls: readonly string[];
  /** The shortfalls, reworded for beginners. Earlier releases did not store these. */
  readonly screenShortfalls?: readonly string[];
  /** The finding that explains why the part failed. Null if the run's first error already explains it. */
  readonly finding: Finding | null;
}

/** Returns null if the file is missing or malformed, because the report works without it. */
export function readStoredPart(directory: string, files: Files): StoredPart | null {
  const content = readJson(joinPath(directory, PART_FILE), files);
  if (!isStoredPart(content)) return null;
  return { ...content, finding: content.finding && replaceUnknownPhrases(content.finding) };
}

const hasPartShape = objectWith({
  challenge: isText,
  run: isText,
  outcome: (value) => value === "failed" || value === "not judged",
  shortfalls: listOf(isText),
  screenShortfalls: optional(listOf(isText)),
  finding: nullable(isFinding),
});

function isStoredPart(value: unknown): value is StoredPart {
  return hasPartShape(value);
}
