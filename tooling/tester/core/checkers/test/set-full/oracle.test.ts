/** Compares the verdict on sets with a search through all executions. It shares no code with the checker. */

import { runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkSetFull } from "../../src/set-full/set-full.ts";
import type { Validity } from "../../src/verdict.ts";
import { ORACLE_RUNS, type PlannedCall, plannedCalls, toHistory } from "../convergence-histories.ts";

type SetCall = PlannedCall<readonly number[]>;

const NEVER = Number.POSITIVE_INFINITY;

/** An add takes effect between two entries of the history. */
function listEffectTimes(
  { outcome, invokedAt, completedAt }: SetCall,
  historyLength: number,
): readonly number[] {
  if (outcome === "fail") return [NEVER];
  const end = outcome === "ok" ? completedAt : historyLength;
  const times = Array.from({ length: end - invokedAt }, (_, step) => invokedAt + step + 0.5);
  return outcome === "ok" ? times : [...times, NEVER];
}

function decideByBruteForce(calls: readonly SetCall[], historyLength: number): Validity {
  const adds = calls.filter(({ f }) => f === "add");
  const reads = calls.filter(({ f, outcome }) => f === "read" && outcome === "ok");

  function isExecution(effectTimes: readonly number[]): boolean {
    const addedBefore = (time: number) =>
      adds.filter((_, position) => (effectTimes[position] ?? NEVER) < time).map(({ argument }) => argument);
    return reads.every(({ result, isFinal, invokedAt, completedAt }) => {
      const isSubset = result.every((value) => addedBefore(completedAt).includes(value));
      return isSubset && (!isFinal || addedBefore(invokedAt).every((value) => result.includes(value)));
    });
  }
  function canExtend(effectTimes: readonly number[]): boolean {
    const add = adds[effectTimes.length];
    if (add === undefined) return isExecution(effectTimes);
    return listEffectTimes(add, historyLength).some((time) => canExtend([...effectTimes, time]));
  }

  const finalReads = reads.filter(({ isFinal }) => isFinal);
  const deadline = Math.min(...finalReads.map(({ invokedAt }) => invokedAt));
  const isOver = (value: number) => adds.every((add) => add.argument !== value || add.completedAt < deadline);
  const settledValues = finalReads.map(({ result }) => result.filter(isOver).join());

  if (!canExtend([]) || new Set(settledValues).size > 1) return false;
  return reads.some(({ isFinal, result }) => isFinal && result.length > 0) ? true : "unknown";
}

test("a history of a set is invalid exactly if no execution explains it", async () => {
  const counts = new Map<Validity, number>();
  await fc.assert(
    fc.property(plannedCalls(fc.nat(1), fc.subarray([0, 1])), (calls) => {
      const history = toHistory(calls);
      const expected = decideByBruteForce(calls, history.length);
      counts.set(expected, (counts.get(expected) ?? 0) + 1);
      expect(checkSetFull(runOfHistory(history)).valid).toBe(expected);
    }),
    ORACLE_RUNS,
  );
  for (const valid of [true, false, "unknown"] as const) expect(counts.get(valid)).toBeGreaterThan(100);
});
