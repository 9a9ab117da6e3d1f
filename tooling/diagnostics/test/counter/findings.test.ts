/** The findings for counters in histories without a trace. */

import { runOfHistory } from "@gossip-glomers/checkers";
import { COUNTER_EDITS, historyOf, VALID_COUNTER } from "@gossip-glomers/checkers/testing";
import type { Operation } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../checkers-with-findings.ts";

test("a history with too many acceptable totals is unknown, with a warning", () => {
  const history = Array.from({ length: 40 }, (_, index): Operation => {
    return { index, time: index, type: "info", process: index, f: "add", value: 3 ** index };
  });
  const verdict = checkCounter(runOfHistory(history.slice(0, 33)));
  expect(verdict.valid).toBe("unknown");
  expect(verdict.findings.map(({ kind }) => kind)).toContain("undecided");
});

test.each([null, 1.5])("a read of %s that is not final is ignored, as by the checker", (value) => {
  const read = { time: 0, process: 0, f: "read" };
  const history: readonly Operation[] = [
    { ...read, index: 0, type: "invoke", value: null },
    { ...read, index: 1, type: "ok", value },
    { ...read, index: 2, type: "invoke", value: null, final: true },
    { ...read, index: 3, type: "ok", value: 0, final: true },
  ];
  expect(checkCounter(runOfHistory(history))).toMatchObject({ valid: true, findings: [] });
});

describe("a run of a counter", () => {
  const judgeEdited = (from: string, to: string) => {
    const verdict = checkCounter(runOfHistory(historyOf(VALID_COUNTER.replaceAll(from, to))));
    return { valid: verdict.valid, kinds: verdict.findings.map(({ kind }) => kind), verdict };
  };

  test("is valid with the indeterminate add and without", () => {
    expect(judgeEdited("", "")).toMatchObject({ valid: true, kinds: [] });
    expect(judgeEdited("read 5 final", "read 2 final")).toMatchObject({ valid: true, kinds: [] });
  });

  // Each edit changes one reply, so that the run becomes invalid or gets a warning.
  test.each(COUNTER_EDITS)("%s", (_, from, to, expected, kinds) => {
    expect(judgeEdited(from, to)).toMatchObject({ valid: expected, kinds });
  });

  test("names the wrong total and the right one", () => {
    expect(judgeEdited("read 5 final", "read 7 final").verdict.findings[0]?.summary).toBe(
      "2 last reads answered 7, but the adds sum to at most 5.",
    );
  });
});
