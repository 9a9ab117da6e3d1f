import { type SimulatedRun, simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/kafka";
import { beforeEach, expect, test } from "vitest";
import { muteWarnings } from "../mute-warnings.ts";

beforeEach(muteWarnings);

const SWEEP = {
  workload: "kafka",
  faults: ["kill", "power-loss", "partition", "one-way", "loss", "duplicate", "reorder"],
  seeds: 30,
} as const;

/** Returns the largest number of nodes that were down at the same time. */
function findMaxDown({ operations }: SimulatedRun): number {
  const down = new Set<string>();
  let maxDown = 0;
  for (const { process, f, response } of operations) {
    if (process !== "nemesis") continue;
    // The response has a field for each node that the fault affected.
    for (const node of Object.keys(response ?? {})) {
      if (f === "start") down.delete(node);
      if (f === "kill" || f === "power-loss") down.add(node);
    }
    maxDown = Math.max(maxDown, down.size);
  }
  return maxDown;
}

test.each([2, 3, 5])("by default, nothing is lost if any or all of %d nodes crash", async (nodes) => {
  const maxDowns: number[] = [];
  await simulate(server, { ...SWEEP, nodes }, (run) => void maxDowns.push(findMaxDown(run)));
  expect(maxDowns, "some run must crash all nodes at once").toContain(nodes);
});
