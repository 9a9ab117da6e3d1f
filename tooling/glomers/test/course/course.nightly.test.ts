/** Grades the nodes of every hint and every condition, both in the terminal and in the playground. */
import { followGuide, followOutline, listBrokenNodes, STEPS } from "@gossip-glomers/playground/testing";
import { describe, expect, test } from "vitest";
import { expectConditionInTerminal, expectPassInTerminal, gradeInPlayground } from "./grade.ts";

describe.each([
  { place: "terminal", follow: followOutline },
  { place: "playground", follow: followGuide },
])("a node that follows the last hint of the $place", ({ follow }) => {
  test.each(STEPS)("passes $id in the terminal", (step) => expectPassInTerminal(step.id, follow(step)));

  test.each(STEPS)("passes $id in the playground", async (step) => {
    expect(await gradeInPlayground(step.id, follow(step))).toBeNull();
  });
});

describe.each(listBrokenNodes())("a node for $step that $mistake", (node) => {
  const { step, code, condition } = node;

  test(`breaks ${condition} in the terminal`, () => expectConditionInTerminal(node));

  test(`breaks ${condition} in the playground`, async () => {
    expect(await gradeInPlayground(step, code)).toMatchObject({ condition });
  });
});
