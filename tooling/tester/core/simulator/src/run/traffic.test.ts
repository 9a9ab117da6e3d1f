import { expect, test } from "vitest";
import { type TakeoverHeuristics, Traffic } from "./traffic.ts";

type Burst = readonly [node: string, type: string, count: number];

/**
 * Returns the messages that trigger `heuristic`. For example, "n1 beat 7" is the seventh message in n1's
 * burst.
 */
function listTriggers(heuristic: keyof TakeoverHeuristics, ...bursts: Burst[]): string[] {
  const traffic = new Traffic(["n0", "n1", "n2"]);
  const found: string[] = [];
  for (const [node, type, count] of bursts) {
    for (let number = 1; number <= count; number++) {
      if (traffic.recordSend(node, type)[heuristic]) found.push(`${node} ${type} ${number}`);
    }
  }
  return found;
}

test("a node becomes the busiest once, when it has sent the most of the recent messages", () => {
  const found = listTriggers("becomesBusiest", ["n0", "beat", 100], ["n1", "beat", 20], ["n2", "beat", 6]);
  expect(found).toEqual(["n0 beat 1", "n1 beat 7"]);
});

test("a type is new if the node has not sent it recently, however rare it is", () => {
  const found = listTriggers(
    "beginsNewType",
    ["n0", "elect", 2],
    ["n0", "beat", 20],
    ["n0", "elect", 2],
    ["n0", "beat", 1],
    ["n1", "beat", 1],
  );
  expect(found).toEqual(["n0 elect 1", "n0 beat 1", "n0 elect 1", "n1 beat 1"]);
});

test("only a change to the most frequent type begins the main type", () => {
  const found = listTriggers("beginsMainType", ["n0", "beat", 20], ["n1", "elect", 2], ["n1", "beat", 2]);
  expect(found).toEqual(["n0 beat 1", "n1 beat 1"]);
});
