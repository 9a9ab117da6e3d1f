/** The findings for a history of a set that has no trace. */

import { historyOf, SET_EDITS, VALID_SET } from "@gossip-glomers/checkers/testing";
import { runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkSetFull } from "../checkers-with-findings.ts";
import { RunBuilder, summarize } from "../run-builder.ts";

function check(history: string) {
  const { valid, findings } = checkSetFull(runOfHistory(historyOf(history)));
  return { valid, findings, kinds: findings.map(({ kind }) => kind) };
}

test("finds nothing if the last reads have every acknowledged value", () => {
  expect(check(VALID_SET)).toMatchObject({ valid: true, kinds: [] });
});

test.each(SET_EDITS)("judges a history with one changed reply: %s", (_, from, to, valid, kinds) => {
  expect(check(VALID_SET.replace(from, to))).toMatchObject({ valid, kinds });
});

test("rejects a value that was read before it was added", () => {
  const history = `3 invoke read nil\n3 ok read [7]\n${VALID_SET}`;
  expect(check(history)).toMatchObject({ valid: false, kinds: ["read-before-sent"] });
});

test("shows the add of a lost value, the last read with it, and a read without it", () => {
  const [finding] = check(VALID_SET.replace("2 ok     read [7 8]", "2 ok     read [8]")).findings;
  expect(finding?.operations).toStrictEqual([0, 1, 7, 9]);
  expect(finding?.story.headline).toBe("Value 7 was acknowledged, but is missing from some final reads.");
  expect(finding?.story.steps.map(({ sentence }) => sentence)).toStrictEqual([
    "process 0 sends value 7",
    "the node acknowledges it",
    "process 0 reads: value 7 is present",
    "process 2 reads: value 7 is missing",
  ]);
});

test("finds a value in a read that returned an EDN set, as Jepsen's do", () => {
  const history =
    "0 invoke add 7\n0 ok add 7\n1 invoke read nil\n1 ok read #{7}\n1 invoke read nil\n1 ok read #{}";
  const [finding] = check(history).findings;
  expect(finding?.story.steps.slice(-2).map(({ sentence }) => sentence)).toStrictEqual([
    "process 1 reads: value 7 is present",
    "process 1 reads: value 7 is missing",
  ]);
});

/** n0 acknowledges 7, and then `reads` run in order. A read with null `values` gets an error. */
function addAndRead(
  ...reads: readonly (readonly [node: string, values: readonly number[] | null, final?: true])[]
): RunBuilder {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n0", 7), { type: "broadcast_ok" });
  for (const [node, values, final] of reads) {
    const call = run.call(node, { type: "read" });
    const mark = final && { final };
    if (values === null) run.reply(call, { type: "error", code: 11 }, { type: "fail", ...mark });
    else run.reply(call, { type: "read_ok", messages: values }, { type: "ok", value: values, ...mark });
  }
  return run;
}

test("a value that one node lacks in the end is an error, and under Maelstrom's verdict a warning", () => {
  const run = addAndRead(["n1", [], true], ["n0", [7], true]);
  expect(summarize(run.diagnose(checkSetFull))[0]).toMatch(
    /^error lost-element: Value 7 .* never reached n1/,
  );
  expect(summarize(run.diagnose(checkSetFull, { maelstromCompat: true }))[0]).toMatch(
    /^warning stale-element: Value 7 .* n1/,
  );
});

test("warns of a node whose final read failed", () => {
  expect(summarize(addAndRead(["n1", null, true], ["n0", [7], true]).diagnose(checkSetFull))).toEqual([
    "warning no-final-read: The final read on n1 did not succeed, so its final state was not checked.",
  ]);
});

test("warns of a value that vanishes from a node for a while, but not of a node that lags", () => {
  const flickers = addAndRead(["n0", [7]], ["n0", []], ["n0", [7], true]);
  expect(summarize(flickers.diagnose(checkSetFull))).toEqual([
    expect.stringMatching(
      /^warning nonmonotonic-read: n0 returned value 7, but omitted it from a later read/,
    ),
  ]);
  expect(addAndRead(["n0", [7]], ["n1", []], ["n1", [7], true]).diagnose(checkSetFull)).toEqual([]);
});

test("counts the acknowledged values that no read could check", () => {
  const run = addAndRead(["n0", [7]]);
  for (const value of [8, 9]) run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
  expect(summarize(run.diagnose(checkSetFull))).toEqual([
    "warning never-read: 2 acknowledged values came too late for the last read, and were not checked.",
  ]);
});
