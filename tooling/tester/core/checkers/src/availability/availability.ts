/** Availability: the fraction of operations that succeeded (MAELSTROM.md 17.1). */
import type { Operation, Run } from "@gossip-glomers/trace";
import { float32Datum, float32Ratio } from "../datum/float32.ts";
import type { Verdict } from "../verdict.ts";

/** The value of `--availability`: all operations, a fraction from 0 to 1, or no requirement. */
export type RequiredAvailability = "total" | number | null;

export interface AvailabilityAnalysis {
  readonly kind: "availability";
  readonly requiredFraction: number;
  readonly invoked: number;
  /** The number of invocations that did not succeed. */
  readonly missed: number;
}

/** @param isAnswer - whether a failed operation counts as a success */
export function checkAvailability(
  run: Run,
  required: RequiredAvailability,
  isAnswer?: (completion: Operation) => boolean,
): Verdict<AvailabilityAnalysis> {
  let invoked = 0;
  let succeeded = 0;
  for (const operation of run.history) {
    const { type, process } = operation;
    if (process === "nemesis") continue;
    if (type === "invoke") invoked++;
    if (type === "ok" || isAnswer?.(operation) === true) succeeded++;
  }
  // Round to a 32-bit float, as Maelstrom does. For example, 9/10 becomes 0.89999998 and fails a requirement
  // of 0.9.
  const fraction = invoked === 0 ? 1 : float32Ratio(succeeded, invoked);
  const requiredFraction = required === "total" ? 1 : (required ?? 0);
  return {
    valid: fraction >= requiredFraction,
    // Maelstrom prints the integer 1 if there are no operations, and otherwise a float.
    result: { "ok-fraction": invoked === 0 ? 1 : float32Datum(fraction) },
    analysis: { kind: "availability", requiredFraction, invoked, missed: invoked - succeeded },
  };
}
