/**
 * Lets slow tests expect a sentence without hard-coding it. The product's code generates the expected text,
 * so a rewording breaks only that code's quick test.
 */
import { type Finding, type Phrase, type PhraseId, render } from "@gossip-glomers/diagnostics";
import { toPattern } from "@gossip-glomers/diagnostics/testing";
import { decodeFinding } from "@gossip-glomers/engine/stored";
import { expect } from "vitest";
import { VERDICT_LABELS } from "../../src/challenges/print/render-verdicts.ts";
import { glomers } from "./glomers.ts";

export {
  ANY_NUMBER,
  ANY_PHRASE,
  ANY_TEXT,
  ANY_TIME,
  ANY_WORD,
  regex,
  toPattern,
} from "@gossip-glomers/diagnostics/testing";

/** Returns the findings of a stored run, as `check --json` prints them. */
export async function readFindings(directory: string, run = "store/latest"): Promise<readonly Finding[]> {
  return JSON.parse((await glomers(directory, "check", run, "--json")).out).findings.map(decodeFinding);
}

/** Recursively finds the phrases with this id. Skips a finding's additional cases (`others`). */
export function findPhrases(data: unknown, id: PhraseId): readonly Phrase[] {
  if (typeof data !== "object" || data === null) return [];
  const nested = Object.entries(data).flatMap(([key, value]) =>
    key === "others" ? [] : findPhrases(value, id),
  );
  return isPhrase(data) && data.id === id ? [data, ...nested] : nested;
}

function isPhrase(data: object): data is Phrase {
  return "id" in data && "params" in data;
}

/** Finds the first phrase with this id. Asserts that it has these params and appears in the output. */
export function expectShown(output: string, findings: unknown, id: PhraseId, params: object = {}): void {
  const [found] = findPhrases(findings, id);
  expect(found, output).toMatchObject({ id, params });
  expect(output).toMatch(toPattern(render(found ?? [])));
}

/** Parses a repository's summary into a map from each verdict to its parts. */
export function listVerdicts(output: string): Readonly<Record<string, string>> {
  const verdicts: Record<string, string> = {};
  for (const [verdict, label] of Object.entries(VERDICT_LABELS)) {
    const [, parts] = new RegExp(`^${toPattern(label).source} +(\\d.*)$`, "m").exec(output) ?? [];
    if (parts !== undefined) verdicts[verdict] = parts;
  }
  return verdicts;
}
