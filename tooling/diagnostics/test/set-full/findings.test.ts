/** Sets: the findings for each way to break a valid run. */

import { runOfHistory } from "@gossip-glomers/checkers";
import { historyOf, SET_EDITS, VALID_SET } from "@gossip-glomers/checkers/testing";
import { describe, expect, test } from "vitest";
import { checkSetFull } from "../checkers-with-findings.ts";

describe("a run of a set", () => {
  const judged = (from: string, to: string) => {
    const verdict = checkSetFull(runOfHistory(historyOf(VALID_SET.replace(from, to))));
    return { valid: verdict.valid, kinds: verdict.findings.map(({ kind }) => kind), verdict };
  };

  test("is valid when everything acknowledged is read in the end", () => {
    expect(judged("", "")).toMatchObject({ valid: true, kinds: [] });
  });

  // Each changes one reply.
  test.each(SET_EDITS)("%s", (_, from, to, expected, kinds) => {
    expect(judged(from, to)).toMatchObject({ valid: expected, kinds });
  });

  test("an element that was read before anybody sent it is told", () => {
    const verdict = checkSetFull(runOfHistory(historyOf(`3 invoke read nil\n3 ok read [7]\n${VALID_SET}`)));
    expect(verdict.valid).toBe(true);
    expect(verdict.findings.map(({ kind }) => kind)).toStrictEqual(["read-before-sent"]);
  });

  test("a loss names who acknowledged, who saw it last and who lacks it", () => {
    const [finding] = judged("2 ok     read [7 8]", "2 ok     read [8]").verdict.findings;
    expect(finding?.operations).toStrictEqual([0, 1, 7, 9]);
    expect(finding?.story.headline).toBe("Some last reads lack 7, although it was acknowledged.");
    expect(finding?.story.steps.map(({ sentence }) => sentence)).toStrictEqual([
      "process 0 gives 7",
      "the node acknowledges it",
      "process 0 reads: 7 is there",
      "process 2 reads: 7 is missing",
    ]);
  });
});
