/** Compares the verdict on counters with a search through all sets of visible adds. It shares no code with the checker. */

import { runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkCounter } from "../../src/counter/counter.ts";
import type { Validity } from "../../src/verdict.ts";
import { ORACLE_RUNS, type PlannedCall, plannedCalls, toHistory } from "../convergence-histories.ts";

type CounterCall = PlannedCall<number>;

const anyCalls = plannedCalls(fc.integer({ min: -2, max: 3 }), fc.integer({ min: -1, max: 3 }));

/** Lists the sums of all sets of adds that a read may see. */
function listVisibleSums(
  calls: readonly CounterCall[],
  read: CounterCall,
  mayLag: boolean,
): readonly number[] {
  const adds = calls.filter(({ f }) => f === "add");
  const sums: number[] = [];
  for (let mask = 0; mask < 2 ** adds.length; mask++) {
    const visible = adds.filter((_, position) => (mask >> position) & 1);
    const isAllowed = adds.every((add) => {
      if (visible.includes(add)) return add.outcome !== "fail" && add.invokedAt < read.completedAt;
      return mayLag || add.outcome !== "ok" || add.completedAt > read.invokedAt;
    });
    if (isAllowed) sums.push(visible.reduce((sum, { argument }) => sum + argument, 0));
  }
  return sums;
}

function listReads(calls: readonly CounterCall[]): readonly CounterCall[] {
  return calls.filter(({ f, outcome }) => f === "read" && outcome === "ok");
}

async function assertAgreement(
  arbitrary: fc.Arbitrary<readonly CounterCall[]>,
  decide: (calls: readonly CounterCall[]) => Validity,
): Promise<void> {
  const counts = new Map<Validity, number>();
  await fc.assert(
    fc.property(arbitrary, (calls) => {
      const expected = decide(calls);
      counts.set(expected, (counts.get(expected) ?? 0) + 1);
      expect(checkCounter(runOfHistory(toHistory(calls)), { origin: "bare history" }).valid).toBe(expected);
    }),
    ORACLE_RUNS,
  );
  for (const valid of [true, false, "unknown"] as const) expect(counts.get(valid)).toBeGreaterThan(100);
}

test("a history of a counter is invalid exactly if no set of visible adds explains some read", async () => {
  await assertAgreement(anyCalls, (calls) => {
    const reads = listReads(calls);
    if (!reads.every((read) => listVisibleSums(calls, read, !read.isFinal).includes(read.result)))
      return false;
    return reads.some(({ isFinal }) => isFinal) ? true : "unknown";
  });
});

test("without final reads, each read must also lie within the sums that include all acknowledged adds", async () => {
  const withoutFinalReads = anyCalls.map((calls) => calls.map((call) => ({ ...call, isFinal: false })));
  await assertAgreement(withoutFinalReads, (calls) => {
    const isAllowed = (read: CounterCall) => {
      const fresh = listVisibleSums(calls, read, false);
      const isWithinBounds = Math.min(...fresh) <= read.result && read.result <= Math.max(...fresh);
      return isWithinBounds && listVisibleSums(calls, read, true).includes(read.result);
    };
    const reads = listReads(calls);
    return reads.length === 0 ? "unknown" : reads.every(isAllowed);
  });
});
