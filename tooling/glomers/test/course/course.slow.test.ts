/**
 * Whoever follows the terminal's hints passes, and a failure quotes the condition that was broken. The playground's
 * `grading.slow.test.ts` tests the same for its grading, and `course.nightly.test.ts` runs every combination.
 */
import { followOutline, listBrokenNodes, STEPS } from "@gossip-glomers/playground/testing";
import { test } from "vitest";
import { expectConditionInTerminal, expectPassInTerminal } from "./grade.ts";

// The other parts' official tests send 1,000 requests a second. `grading.slow.test.ts` runs them shortened.
const lightSteps = STEPS.filter(({ id }) => /^[134]/.test(id));

// Skip 3d, whose runs cost the most. 3e has the same conditions.
const brokenNodes = listBrokenNodes().filter(({ step }) => step !== "3d");
const oneForEachCondition = brokenNodes.filter(
  (node) => node === brokenNodes.find(({ condition }) => condition === node.condition),
);

test.each(lightSteps)("a node that follows the last hint passes $id", (step) =>
  expectPassInTerminal(step.id, followOutline(step)),
);

test.each(oneForEachCondition)(
  "a failure of $step quotes the condition $condition",
  expectConditionInTerminal,
);
