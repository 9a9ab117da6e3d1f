import { type Datum, EdnList, isVector, type Operation, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../../src/counter/counter.ts";
import { addOptionalDelta, type IntegerRange, includes } from "../../src/counter/ranges.ts";
import { MalformedOperationError } from "../../src/run/malformed-operation.ts";
import { historyOf } from "../script-lines.ts";
import { COUNTER_EDITS, VALID_COUNTER } from "./examples.ts";

/** The oracle: the acknowledged total plus the sum of each subset of the indeterminate adds. */
function allSums(acknowledged: number, indeterminate: readonly number[]): ReadonlySet<number> {
  let sums = new Set([acknowledged]);
  for (const delta of indeterminate) sums = new Set([...sums, ...[...sums].map((sum) => sum + delta)]);
  return sums;
}

const deltas = fc.array(fc.integer({ min: -6, max: 6 }), { maxLength: 10 });

test("the ranges are the sums of all subsets, sorted, with gaps between them", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: -20, max: 20 }), deltas, (start, optional) => {
      let ranges: readonly IntegerRange[] = [{ lowest: start, highest: start }];
      for (const delta of optional) ranges = addOptionalDelta(ranges, delta);
      const sums = allSums(start, optional);
      for (let value = -100; value <= 100; value++) expect(includes(ranges, value)).toBe(sums.has(value));
      for (const [position, { highest }] of ranges.slice(0, -1).entries()) {
        expect(ranges[position + 1]?.lowest).toBeGreaterThan(highest + 1);
      }
    }),
  );
});

test("for Maelstrom, a final read is acceptable exactly if some subset of the indeterminate adds explains it", async () => {
  await fc.assert(
    fc.property(
      deltas,
      deltas,
      deltas,
      fc.integer({ min: -12, max: 12 }),
      (acknowledged, unknown, failed, read) => {
        const add =
          (type: "ok" | "info" | "fail") =>
          (value: number): Omit<Operation, "index"> => ({ time: 0, type, process: 0, f: "add", value });
        const history = [
          ...acknowledged.map(add("ok")),
          ...unknown.map(add("info")),
          ...failed.map(add("fail")),
          { time: 1, type: "ok", process: 0, f: "read", value: read, final: true } as const,
        ].map((operation, index): Operation => ({ ...operation, index }));
        const sums = allSums(
          acknowledged.reduce((sum, delta) => sum + delta, 0),
          unknown,
        );
        expect(checkCounter(runOfHistory(history), { maelstromCompat: true }).valid).toBe(sums.has(read));
      },
    ),
  );
});

test("hundreds of indeterminate adds merge into one range", () => {
  const history = Array.from({ length: 900 }, (_, index): Operation => {
    return { index, time: index, type: "info", process: index, f: "add", value: (index % 10) - 5 };
  });
  const { acceptable } = checkCounter(runOfHistory(history)).result;
  expect(acceptable instanceof EdnList && acceptable.items).toStrictEqual([[-1350, 900]]);
});

test.each([
  ["below the least sum", -1, false],
  ["above the greatest sum", 3 ** 20, false],
  ["among the sums that were enumerated", 4, true],
  ["any other", 3 ** 19 + 2, "unknown"],
])("with too many sums to enumerate, a total %s (%d) has the verdict %s", (_, total, expected) => {
  const adds = Array.from({ length: 20 }, (_, process) => `${process} invoke add ${3 ** process}`);
  const history = historyOf(`${adds.join("\n")}\n20 invoke read nil\n20 ok read ${total} final`);
  expect(checkCounter(runOfHistory(history)).valid).toBe(expected);
});

describe("a run of a counter", () => {
  const checkEdited = (from: string, to: string) => {
    return checkCounter(runOfHistory(historyOf(VALID_COUNTER.replaceAll(from, to))));
  };

  test("is valid whether or not the indeterminate add counts", () => {
    expect(checkEdited("", "")).toMatchObject({ valid: true });
    expect(checkEdited("read 5 final", "read 2 final")).toMatchObject({ valid: true });
  });

  test.each(COUNTER_EDITS)("has the expected verdict if %s", (_, from, to, expected) => {
    expect(checkEdited(from, to)).toMatchObject({ valid: expected });
  });

  test("a read beyond 2^53 is invalid, not malformed", () => {
    expect(checkEdited("2 ok     read 5 final", "2 ok     read 9007199254740993 final").valid).toBe(false);
  });

  test.each(["2.5", '"2"', "nil"])("an add of %s is an error that names the operation", (delta) => {
    expect(() => checkEdited("0 ok     add 2", `0 ok     add ${delta}`)).toThrow(MalformedOperationError);
  });
});

test("the result has Maelstrom's fields", () => {
  const { result } = checkCounter(
    runOfHistory(historyOf("0 invoke add 1\n0 ok add 1\n0 invoke read nil\n0 ok read 0 final")),
  );
  const items = (datum: Datum | undefined) => (datum instanceof EdnList ? datum.items : []);
  expect(items(result["final-reads"])).toStrictEqual([0]);
  expect(items(result.acceptable).every(isVector)).toBe(true);
  expect(items(result.errors)).toHaveLength(1);
});

test("a final read that is no integer is malformed", () => {
  const history = historyOf('0 invoke add 1\n0 ok add 1\n0 invoke read nil final\n0 ok read "1" final');
  expect(() => checkCounter(runOfHistory(history))).toThrow(MalformedOperationError);
});

test("a read cannot count a later add, although a slower read that began before it can", () => {
  const judge = (quickTotal: number) => {
    const lines = `
      1 invoke read nil
      2 invoke read nil
      2 ok     read ${quickTotal}
      0 invoke add 1
      0 ok     add 1
      1 ok     read 1
      0 invoke read nil final
      0 ok     read 1 final`;
    return checkCounter(runOfHistory(historyOf(lines))).valid;
  };
  expect(judge(0)).toBe(true);
  expect(judge(1)).toBe(false);
});
