/** An explanation as it is told: its claims as sentences, and as many steps as a story has room for. */

import { selectSteps } from "../steps/arrange.ts";
import type { Step } from "../story.ts";
import { type Claim, claimToPhrase } from "../wording/claim.ts";
import type { Advice } from "../wording/phrase.ts";
import { fitWordLimit } from "../wording/word-limit.ts";
import type { FindingCase } from "./build-findings.ts";

/** What is known of an anomaly beside its claims is told as it is. */
export interface ClaimedCase extends Omit<FindingCase, "headline" | "because" | "claims" | "steps"> {
  /** What a client suffered. */
  readonly headline: Claim;
  /** Why, in the order in which a person would say it. */
  readonly claims?: readonly Claim[];
  /** What may help. It states nothing about the run, since no test can check it. */
  readonly advice?: Advice | undefined;
  /** The steps that prove it, what matters most first. */
  readonly steps: readonly Step[];
}

export function buildCase({
  headline,
  claims = [],
  advice,
  steps,
  ...known
}: ClaimedCase): FindingCase & { readonly steps: readonly Step[] } {
  const told = selectSteps(steps);
  const ascending = (ids: readonly number[]) => ids.toSorted((one, other) => one - other);
  return {
    headline: claimToPhrase(headline),
    because: fitWordLimit(...claims.map(claimToPhrase), advice),
    claims: [headline, ...claims],
    steps: told,
    operations: ascending(told.flatMap(({ operation }) => operation ?? [])),
    messages: ascending(told.flatMap(({ message }) => message ?? [])),
    ...known,
  };
}
