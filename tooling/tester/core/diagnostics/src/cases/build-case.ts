/** Builds a case (one instance of a finding) from facts, advice and steps. */

import type { Step } from "../finding/story.ts";
import { selectSteps } from "../steps/arrange.ts";
import { type Advice, joinPhrases, type Phrase } from "../wording/phrase.ts";
import type { FindingCase } from "./build-findings.ts";

/** The input of `buildCase`. Inherited fields are copied unchanged, and override the computed defaults. */
export interface CaseDraft extends Omit<FindingCase, "because" | "steps"> {
  /** The sentences that explain the cause, in display order. */
  readonly facts?: readonly Phrase[];
  /** A fix or rule that follows from the facts. It must not be a question. */
  readonly advice?: Advice | undefined;
  /** Put the most important steps first, because the report shows only a few. */
  readonly steps: readonly Step[];
}

export function buildCase(draft: CaseDraft): FindingCase & { readonly steps: readonly Step[] } {
  const { facts = [], advice, steps, ...overrides } = draft;
  const selected = selectSteps(steps);
  return {
    because: joinPhrases(...facts, advice),
    steps: selected,
    operations: selected.flatMap(({ operation }) => operation ?? []).sort((a, b) => a - b),
    messages: selected.flatMap(({ message }) => message ?? []).sort((a, b) => a - b),
    ...overrides,
    signature: draft.signature ?? facts[0]?.id,
  };
}
