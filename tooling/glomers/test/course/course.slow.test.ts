/**
 * Whoever follows the terminal's hints passes, and a failure quotes the condition that was broken. The playground's
 * `grading.slow.test.ts` tests the same for its grading, and `course.nightly.test.ts` runs every combination.
 */
import { followOutline, listBrokenNodes, STEPS } from "@gossip-glomers/playground/testing";
import { expect, test } from "vitest";
import { expectConditionInTerminal, expectPassInTerminal } from "./grade.ts";

// `grading.slow.test.ts` makes a short run of every step's outline.
const lightSteps = STEPS.filter(({ id }) => ["1", "3b"].includes(id));

/** One condition of a workload, and those that runs break in other ways. A limit needs a costly run of 25 nodes. */
const CONDITIONS = [
  "echo",
  "protocol",
  "no-crash",
  "no-storm",
  "availability",
  "own-values",
  "own-transactions",
];
const brokenNodes = listBrokenNodes();
const oneForEachCondition = CONDITIONS.map(
  (id) => brokenNodes.find(({ condition }) => condition === id) ?? expect.unreachable(`no node breaks ${id}`),
);

test.each(lightSteps)("a node that follows the last hint passes $id", (step) =>
  expectPassInTerminal(step.id, followOutline(step)),
);

test.each(oneForEachCondition)(
  "a failure of $step quotes the condition $condition",
  expectConditionInTerminal,
);
