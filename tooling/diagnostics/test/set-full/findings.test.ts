/** The findings for a history of a set that has no trace. */
import { runOfHistory } from "@gossip-glomers/checkers";
import { historyOf, SET_EDITS, VALID_SET } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { checkSetFull } from "../checkers-with-findings.ts";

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

test("warns of a value that was read before it was added", () => {
  const history = `3 invoke read nil\n3 ok read [7]\n${VALID_SET}`;
  expect(check(history)).toMatchObject({ valid: true, kinds: ["read-before-sent"] });
});

test("shows the add of a lost value, the last read with it, and a read without it", () => {
  const [finding] = check(VALID_SET.replace("2 ok     read [7 8]", "2 ok     read [8]")).findings;
  expect(finding?.operations).toStrictEqual([0, 1, 7, 9]);
  expect(finding?.story.headline).toBe("Some last reads lack 7, although it was acknowledged.");
  expect(finding?.story.steps.map(({ sentence }) => sentence)).toStrictEqual([
    "process 0 gives 7",
    "the node acknowledges it",
    "process 0 reads: 7 is there",
    "process 2 reads: 7 is missing",
  ]);
});
