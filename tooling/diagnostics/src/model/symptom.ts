/**
 * Tells the bugs of one model or invariant apart, although their findings have the same kind. A symptom
 * leaves out what varies between two runs of one bug: nodes, arguments, results and states.
 */

import type { DescribedCall, ViolatedInvariant } from "@gossip-glomers/checkers";
import type { Symptom } from "../finding/model-evidence.ts";
import { endIndex } from "./carriers.ts";

export function identifyWrongCall({ invocation, outcome }: DescribedCall): Symptom {
  const error = outcome.type === "fail" ? outcome.error : null;
  return { type: "operation", f: invocation.f, outcome: outcome.type, error };
}

/** Identifies a violation by its name, or else by the call that completed last. Null if there is neither. */
export function identifyViolation({ name, calls }: ViolatedInvariant): Symptom | null {
  if (name !== null) return { type: "property", name };
  const last = calls.toSorted((a, b) => endIndex(a) - endIndex(b)).at(-1);
  return last === undefined ? null : identifyWrongCall(last);
}
