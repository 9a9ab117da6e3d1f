import type { Attempt, AttemptFacts, Conditions, RetryCause } from "./attempt.ts";
import { type Attempts, type Settlement, settle } from "./settle.ts";

export interface Played extends Settlement<Attempt> {
  readonly attempts: Attempts<Attempt>;
  /** For each attempt but the first, its cause and the attempt that counted before it. */
  readonly requests: readonly { readonly cause: RetryCause; readonly failed: Attempt }[];
}

/** More than the table has rules, so that a test of an endless sequence ends. */
const MAX_ATTEMPTS = 100;

/** Makes the attempts that the table asks for. */
export function settleWith(
  first: Conditions,
  getFacts: (index: number, conditions: Conditions) => AttemptFacts,
): Played {
  let attempts: Attempts<Attempt> = [{ conditions: first, facts: getFacts(0, first) }];
  const requests: Played["requests"][number][] = [];
  for (;;) {
    const settlement = settle(attempts);
    const { next, counted } = settlement;
    if (next === null || attempts.length === MAX_ATTEMPTS) return { ...settlement, attempts, requests };
    requests.push({ cause: next.cause, failed: counted });
    attempts = [
      ...attempts,
      { conditions: next.conditions, facts: getFacts(attempts.length, next.conditions) },
    ];
  }
}
