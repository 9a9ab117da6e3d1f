/**
 * The rules that a lesson step adds on top of a valid run and the official limits. `worker/rules.ts` checks
 * them.
 *
 * Only the part's conditions can fail a step. The other rules are optional lesson
 * goals, and missing one gives a warning.
 */
import { getCondition } from "@gossip-glomers/challenges";
import type { LimitResult } from "@gossip-glomers/report/play";

const RULES = {
  "own-values": { text: getCondition("own-values").text, isGoal: false, check: "own values" },
  "no-resends": { text: "no value is resent to a node that has had it for a second", isGoal: true },
  "stored-before-ack": { text: "every add is in seq-kv before it is acknowledged", isGoal: true },
  "no-crashes": { text: "no request makes a handler throw", isGoal: true },
  "atomic-visibility": {
    text: "a transaction that sees one of another transaction’s writes sees all of them",
    isGoal: true,
  },
} as const;

export type RuleId = keyof typeof RULES;

const RULES_BY_STEP: ReadonlyMap<string | null, readonly RuleId[]> = new Map<string, readonly RuleId[]>([
  ["3c", ["own-values"]],
  ["3d", ["own-values"]],
  ["3e", ["own-values", "no-resends"]],
  ["4", ["stored-before-ack"]],
  ["5a", ["no-crashes"]],
  ["5b", ["no-crashes"]],
  ["5c", ["no-crashes"]],
  ["6c", ["atomic-visibility"]],
]);

export function listRules(stepId: string | null): readonly RuleId[] {
  return RULES_BY_STEP.get(stepId) ?? [];
}

/** Returns the entry for a rule that has not been checked. Rules are listed together with the limits. */
export function createUncheckedRule(id: RuleId): LimitResult {
  return { metric: null, ...RULES[id], value: null, violation: null, cause: "" };
}
