/** Counters: the findings for each way to break a valid run. */

import { runOfHistory } from "@gossip-glomers/checkers";
import { COUNTER_EDITS, historyOf, VALID_COUNTER } from "@gossip-glomers/checkers/testing";
import type { Operation } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../checkers-with-findings.ts";

test("too many different sums are an honest unknown", () => {
  const history = Array.from({ length: 40 }, (_, index): Operation => {
    return { index, time: index, type: "info", process: index, f: "add", value: 3 ** index };
  });
  const verdict = checkCounter(runOfHistory(history.slice(0, 33)));
  expect(verdict.valid).toBe("unknown");
  expect(verdict.findings.map(({ kind }) => kind)).toContain("undecided");
});

describe("a run of a counter", () => {
  const judged = (from: string, to: string) => {
    const verdict = checkCounter(runOfHistory(historyOf(VALID_COUNTER.replaceAll(from, to))));
    return { valid: verdict.valid, kinds: verdict.findings.map(({ kind }) => kind), verdict };
  };

  test("is valid with the indeterminate add and without", () => {
    expect(judged("", "")).toMatchObject({ valid: true, kinds: [] });
    expect(judged("read 5 final", "read 2 final")).toMatchObject({ valid: true, kinds: [] });
  });

  // Each changes one reply so that the run must become invalid, or be told at least.
  test.each(COUNTER_EDITS)("%s", (_, from, to, expected, kinds) => {
    expect(judged(from, to)).toMatchObject({ valid: expected, kinds });
  });

  test("tells what was read and what the adds make", () => {
    expect(judged("read 5 final", "read 7 final").verdict.findings[0]?.summary).toBe(
      "2 last reads answered 7, but the adds sum to at most 5.",
    );
  });
});
