import { runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sequentialHistory } from "../../test/script.ts";
import { okLatenciesMs, quantiles } from "./perf.ts";

test("latencies are those of successful operations", () => {
  const run = runOfHistory(
    sequentialHistory([
      ["write", 1, "ok", 1],
      ["read", null, "info", null],
    ]),
  );
  expect(okLatenciesMs(run)).toStrictEqual([5e-6]);
});

describe("quantiles", () => {
  test.each([
    [[7], [7, 7, 7]],
    [
      [1, 2],
      [1, 2, 2],
    ],
    [
      [4, 1, 3, 2],
      [1, 3, 4],
    ],
    [[], []],
  ])("0, 0.5 and 1 of %j are %j", (values, expected) => {
    expect(quantiles(values, [0, 0.5, 1])).toStrictEqual(expected);
  });

  test("are input values, ascending from the minimum to the maximum", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(), { minLength: 1 }), (values) => {
        const found = quantiles(values, [0, 0.25, 0.5, 0.95, 0.99, 1]);
        expect(found[0]).toBe(Math.min(...values));
        expect(found.at(-1)).toBe(Math.max(...values));
        expect(found).toStrictEqual(found.toSorted((a, b) => a - b));
        for (const quantile of found) expect(values).toContain(quantile);
      }),
    );
  });
});
