/** The findings for counters in histories without a trace. */

import { COUNTER_EDITS, historyOf, VALID_COUNTER } from "@gossip-glomers/checkers/testing";
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../checkers-with-findings.ts";
import { RunBuilder, summarize } from "../run-builder.ts";

test("a history with too many acceptable totals is unknown, with a warning", () => {
  const adds = Array.from({ length: 20 }, (_, process) => `${process} invoke add ${3 ** process}`);
  const history = historyOf(`${adds.join("\n")}\n20 invoke read nil\n20 ok read 2 final`);
  const verdict = checkCounter(runOfHistory(history));
  expect(verdict.valid).toBe("unknown");
  expect(verdict.findings.map(({ kind }) => kind)).toContain("undecided");
});

test.each([
  [null, true, []],
  [1.5, false, ["impossible-read"]],
])("an earlier read of %s has the verdict %s", (value, valid, kinds) => {
  const read = { time: 0, process: 0, f: "read" };
  const history: readonly Operation[] = [
    { ...read, index: 0, type: "invoke", value: null },
    { ...read, index: 1, type: "ok", value },
    { ...read, index: 2, type: "invoke", value: null, final: true },
    { ...read, index: 3, type: "ok", value: 0, final: true },
  ];
  expect(checkCounter(runOfHistory(history))).toMatchObject({
    valid,
    findings: kinds.map((kind) => ({ kind })),
  });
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
      "Wrong counter value in 2 final reads: expected at most 5, got 7.",
    );
  });
});

/** n0 acknowledges an add of 3, and then answers reads. The last one is final, unless `hasFinalRead` is false. */
function addAndRead(steps: readonly (number | "restart")[], hasFinalRead = true): RunBuilder {
  const run = new RunBuilder();
  run.reply(run.callAdd("n0", 3), { type: "add_ok" });
  for (const [position, value] of steps.entries()) {
    if (value === "restart") {
      run.kill("n0");
      run.start("n0");
      continue;
    }
    const isFinal = hasFinalRead && position === steps.length - 1;
    run.reply(
      run.call("n0", { type: "read" }),
      { type: "read_ok", value },
      { type: "ok", value, ...(isFinal && { final: true }) },
    );
  }
  return run;
}

test("warns of a total that falls on one node, unless the node was killed in between", () => {
  expect(summarize(addAndRead([3, 0, 3]).diagnose(checkCounter))).toEqual([
    expect.stringMatching(
      /^warning nonmonotonic-read: The counter on n0 decreased from 3 to 0, although no add was negative/,
    ),
  ]);
  expect(addAndRead([3, "restart", 0, 3]).diagnose(checkCounter)).toEqual([]);
});

test.each([
  [4, "n0 returned counter value 4 when the adds could sum to at most 3."],
  [2, "n0 returned counter value 2 when no combination of the adds had that sum."],
])("an earlier read of %d is an error, and under Maelstrom's verdict a warning", (total, headline) => {
  const run = addAndRead([total, 3]);
  expect(summarize(run.diagnose(checkCounter))[0]).toBe(`error impossible-read: ${headline}`);
  expect(summarize(run.diagnose(checkCounter, { maelstromCompat: true }))[0]).toBe(
    `warning impossible-read: ${headline}`,
  );
});

test("a read may not lag in a bare history without final reads", () => {
  const findings = addAndRead([0], false).diagnose((run) => checkCounter(run, { origin: "bare history" }));
  expect(summarize(findings)[0]).toMatch(
    /^error stale-total: Stale read on n0: expected at least 3 after the acknowledged adds, got 0.*:final\? true/,
  );
});
