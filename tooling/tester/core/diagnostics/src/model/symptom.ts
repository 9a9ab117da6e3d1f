/**
 * All findings from one model or invariant have the same kind, so we tell bugs apart by their symptom. A
 * symptom omits the details that vary between runs: nodes, arguments, results and states.
 */

import type { DescribedCall, ViolatedInvariant } from "@gossip-glomers/checkers";
import type { Symptom } from "../finding/model-evidence.ts";
import { getEndIndex } from "./call-end.ts";

export function identifyWrongCall({ invocation, outcome }: DescribedCall): Symptom {
  const error = outcome.type === "fail" ? outcome.error : null;
  return { type: "operation", f: invocation.f, outcome: outcome.type, error };
}

/**
 * Identifies a violation by its name. For an unnamed violation, uses the last call to complete, or returns
 * null if there are no calls.
 */
export function identifyViolation({ name, calls }: ViolatedInvariant): Symptom | null {
  if (name !== null) return { type: "property", name };
  const last = calls.toSorted((a, b) => getEndIndex(a) - getEndIndex(b)).at(-1);
  return last === undefined ? null : identifyWrongCall(last);
}
