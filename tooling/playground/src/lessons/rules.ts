/**
 * The promises in a step's text that its workload's checker does not enforce. Without them, a node that never
 * replicates would solve 6b, because read uncommitted allows that. `worker/rules.ts` looks them up in the engine's findings
 * and metrics.
 */
import type { LimitResult } from "../worker/messages.ts";

export const RULE_TEXTS = {
  "no-resends": "no number is sent again to a node that has had it for a second",
  "stored-before-ack": "every add is in seq-kv before it is acknowledged",
  "no-crashes": "no request makes a handler throw",
  "polls-complete": "every message can be polled from every node",
  "commits-kept": "committed offsets are remembered",
  "complete-replies": "every reply repeats the steps of its transaction",
  "writes-visible": "a node keeps its writes, and they show on the other nodes",
  "atomic-visibility": "a transaction that sees one write of another one sees all of them",
} as const;

export type RuleId = keyof typeof RULE_TEXTS;

const LOG_RULES: readonly RuleId[] = ["no-crashes", "polls-complete", "commits-kept"];
const TXN_RULES: readonly RuleId[] = ["complete-replies", "writes-visible"];

const RULES_BY_STEP: ReadonlyMap<string | null, readonly RuleId[]> = new Map<string, readonly RuleId[]>([
  ["3e", ["no-resends"]],
  ["4", ["stored-before-ack"]],
  ["5a", LOG_RULES],
  ["5b", LOG_RULES],
  ["5c", LOG_RULES],
  ["6a", TXN_RULES],
  ["6b", TXN_RULES],
  ["6c", [...TXN_RULES, "atomic-visibility"]],
]);

export function listRules(stepId: string | null): readonly RuleId[] {
  return RULES_BY_STEP.get(stepId) ?? [];
}

/** Returns the entry for a rule that has not been checked. Rules are listed together with the limits. */
export function createUncheckedRule(id: RuleId): LimitResult {
  return { metric: null, text: RULE_TEXTS[id], value: null, violation: null, cause: "" };
}
