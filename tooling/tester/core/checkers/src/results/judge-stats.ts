/**
 * Computes the `stats` part, which requires each function (`:f`) to succeed at least once. A correct node may
 * never get that chance, so our verdict counts some failures as successes, and is unknown if a function
 * succeeds only in the final phase.
 */
import type { Operation, Run } from "@gossip-glomers/trace";
import { isAskedAgain } from "../final-phase/asking-again.ts";
import { readAskedType } from "../final-phase/refusals.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { checkStats } from "../stats/stats.ts";
import { findBrokenFunctions } from "../stats/unexplained-failures.ts";
import { selectVerdict } from "../verdict.ts";
import { type PartVerdict, runChecker } from "./part-verdict.ts";

export interface StatsOptions extends CheckOptions {
  /** Whether a failed operation got a regular answer, such as "already locked". That counts as success. */
  readonly isAnswer?: (completion: Operation) => boolean;
  /**
   * Whether an operation failed because of the current state, like a cas mismatch. Our verdict counts such
   * failures as successes in `stats`, because the workload's checker verifies them, unless
   * `findBrokenFunctions` lists their function. Maelstrom's verdict counts them as failures.
   */
  readonly isRefusal?: (completion: Operation) => boolean;
  /** Whether the test itself caused an operation to fail. This counts as a success in `stats`. */
  readonly isExempt?: (completion: Operation) => boolean;
  /** Whether this is a challenge's official test, which must satisfy Maelstrom's `stats` too. */
  readonly isOfficialTest?: boolean;
}

/** @param run - the part of `wholeRun` that Maelstrom's test also has */
export function judgeStats(run: Run, wholeRun: Run, options: StatsOptions): PartVerdict {
  const { isAnswer, isExempt, isRefusal, maelstromCompat } = options;
  const isAnswerOrExempt = (op: Operation): boolean => isAnswer?.(op) === true || isExempt?.(op) === true;
  const isExpectedFailure = (op: Operation): boolean => isAnswerOrExempt(op) || isRefusal?.(op) === true;
  const brokenFunctions = isRefusal === undefined ? new Set() : findBrokenFunctions(run, isExpectedFailure);

  const maelstrom = countSuccesses(run, options, (op) => isAnswerOrExempt(op) && !brokenFunctions.has(op.f));
  if (maelstrom.valid === true && isRefusal === undefined) return maelstrom;
  let definition = countSuccesses(run, options, (op) => isExpectedFailure(op) && !brokenFunctions.has(op.f));
  // A short run, or one with a long fault, may give a correct node no chance before the final phase. A
  // success in that phase is no pass either, because the phase has no faults and little latency.
  if (options.isOfficialTest !== true && succeedsOnlyInFinalPhase(definition, wholeRun, options)) {
    definition = {
      ...definition,
      valid: "unknown",
      result: { ...definition.result, "served-only-at-end?": true },
    };
  }
  return selectVerdict({ definition, maelstrom }, maelstromCompat);
}

function countSuccesses(
  run: Run,
  { origin }: StatsOptions,
  countsAsSuccess: (failure: Operation) => boolean,
): PartVerdict {
  const stats = runChecker(() => checkStats(run, countsAsSuccess));
  if (origin !== "bare history") return stats;
  // In Maelstrom's workloads, every function should succeed at least once. A bare history makes no such
  // promise, but it proves nothing unless some operation succeeded.
  const hasSuccess = run.history.some(
    (op) => op.process !== "nemesis" && (op.type === "ok" || countsAsSuccess(op)),
  );
  return { ...stats, valid: hasSuccess || "unknown" };
}

/** Whether `stats` is invalid, but each function that it blames did succeed in the final phase. */
function succeedsOnlyInFinalPhase(stats: PartVerdict, { history }: Run, { isAnswer }: StatsOptions): boolean {
  if (stats.valid !== false || stats.analysis?.kind !== "stats") return false;
  const successes = history.filter(
    (op) => op.final === true && (op.type === "ok" || isAnswer?.(op) === true),
  );
  const functions = new Set(successes.map((op) => (isAskedAgain(op) ? readAskedType(op) : op.f)));
  return [...stats.analysis.neverOk.keys()].every((f) => functions.has(f));
}
