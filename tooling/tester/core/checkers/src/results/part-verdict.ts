import { ModelError } from "../model/model-error.ts";
import { MalformedOperationError } from "../run/malformed-operation.ts";
import type { Verdict } from "../verdict.ts";
import type { AnyAnalysis } from "./analysis.ts";

/** The verdict of any checker. Its analysis is null if the checker only counts, or if it threw. */
export type PartVerdict = Verdict<AnyAnalysis | null>;

/** Turns an exception into an unknown verdict, so that the other checkers' results survive. */
export function runChecker(check: () => PartVerdict): PartVerdict {
  try {
    return check();
  } catch (error) {
    if (error instanceof MalformedOperationError) {
      return {
        valid: "unknown",
        result: { error: error.message },
        analysis: { kind: "malformed-operation", error },
      };
    }
    if (error instanceof ModelError) {
      return { valid: "unknown", result: { error: error.message }, analysis: { kind: "model-error", error } };
    }
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { valid: "unknown", result: { error: text }, analysis: null };
  }
}
