/** Small random histories of adds and reads, for the oracles of sets and counters. */
import type { Datum, Operation } from "@gossip-glomers/trace";
import * as fc from "fast-check";

/** One operation with its positions in the history. An open one completes at Infinity. */
export interface PlannedCall<Result> {
  readonly f: "add" | "read";
  readonly outcome: "ok" | "fail" | "info" | "open";
  readonly argument: number;
  readonly result: Result;
  readonly isFinal: boolean;
  readonly invokedAt: number;
  readonly completedAt: number;
}

export const ORACLE_RUNS = { seed: 1, numRuns: Number(process.env.GLOMERS_ORACLE_HISTORIES ?? 2000) };

/** Up to three adds and three reads, which overlap at random. At least one read is final. */
export function plannedCalls<Result>(
  argument: fc.Arbitrary<number>,
  result: fc.Arbitrary<Result>,
): fc.Arbitrary<readonly PlannedCall<Result>[]> {
  const call = (f: "add" | "read", earliest: number, isFinal: fc.Arbitrary<boolean>) =>
    fc.record({
      f: fc.constant(f),
      outcome: fc.constantFrom("ok" as const, "ok", "ok", "ok", "fail", "info", "open"),
      argument,
      result,
      isFinal,
      begin: fc.integer({ min: earliest, max: earliest + 8 }),
      length: fc.integer({ min: 0, max: 4 }),
    });
  const adds = fc.array(call("add", 0, fc.constant(false)), { minLength: 1, maxLength: 3 });
  const reads = fc.array(call("read", 3, fc.boolean()), { maxLength: 2 });
  return fc.tuple(adds, reads, call("read", 7, fc.constant(true))).map((parts) => {
    const drawn = parts.flat();
    // The fractions make all times distinct, so that their ranks can serve as positions.
    const timed = drawn.map((one, id) => ({
      ...one,
      begin: one.begin + id / 100,
      end: one.begin + one.length + 0.5 + id / 100,
    }));
    const times = timed.flatMap(({ begin, end, outcome }) => (outcome === "open" ? [begin] : [begin, end]));
    times.sort((a, b) => a - b);
    return timed.map(({ begin, end, length: _, ...planned }) => ({
      ...planned,
      invokedAt: times.indexOf(begin),
      completedAt: planned.outcome === "open" ? Number.POSITIVE_INFINITY : times.indexOf(end),
    }));
  });
}

/** Gives each call its own process. */
export function toHistory(calls: readonly PlannedCall<Datum>[]): readonly Operation[] {
  const history: Operation[] = [];
  for (const [
    process,
    { f, outcome, argument, result, isFinal, invokedAt, completedAt },
  ] of calls.entries()) {
    const shared = {
      process,
      f,
      value: f === "add" ? argument : null,
      ...(isFinal && { final: true as const }),
    };
    history[invokedAt] = { ...shared, index: invokedAt, time: invokedAt, type: "invoke" };
    if (outcome === "open") continue;
    const value = f === "read" && outcome === "ok" ? result : shared.value;
    history[completedAt] = { ...shared, index: completedAt, time: completedAt, type: outcome, value };
  }
  return history;
}
