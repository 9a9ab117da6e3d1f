/**
 * Reads and writes row.json. That file records which challenge part a run was made for, and why the part did
 * not pass. The trace is not enough: it does not name the challenge, and a valid run may still miss a
 * requirement or a limit.
 */
import type { Finding } from "@gossip-glomers/diagnostics";
import { type Files, joinPath, type SavedFile } from "@gossip-glomers/trace";
import { decodeFinding, encodeFinding } from "./finding-format.ts";
import { readJson } from "./json-file.ts";
import { isText, listOf, nullable, objectWith, optional } from "./shapes.ts";
import { isFinding, replaceUnknownPhrases } from "./stored-findings.ts";

const PART_FILE = "row.json";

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

/** Releases up to 0.8.0 recorded nothing for a pass. */
export interface PassedPart extends Pick<StoredPart, "challenge" | "run"> {
  readonly outcome: "passed";
}

export function toPartFile(part: StoredPart | PassedPart): SavedFile {
  const json =
    part.outcome === "passed" ? part : { ...part, finding: part.finding && encodeFinding(part.finding) };
  return { path: PART_FILE, content: new TextEncoder().encode(`${JSON.stringify(json)}\n`) };
}

/**
 * Returns the id of the part that the run was made for, whether or not it passed. Null if the run records
 * none.
 */
export function readPartId(directory: string, files: Files): string | null {
  const content = readJson(joinPath(directory, PART_FILE), files);
  return namesPart(content) ? content.challenge : null;
}

function namesPart(value: unknown): value is Pick<StoredPart, "challenge"> {
  return objectWith({ challenge: isText })(value);
}

/**
 * Returns null if the part passed. A missing or malformed file also gives null, because reports work without
 * it.
 */
export function readStoredPart(directory: string, files: Files): StoredPart | null {
  const content = readJson(joinPath(directory, PART_FILE), files);
  if (!isStoredPart(content)) return null;
  const finding = decodeFinding(content.finding);
  return { ...content, finding: isFinding(finding) ? replaceUnknownPhrases(finding) : null };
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
