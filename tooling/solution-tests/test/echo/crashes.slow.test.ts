/** The write-up's guarantee under crashes. The workload's checker compares each reply with its request. */

import { simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/echo";
import { beforeEach, expect, test } from "vitest";
import { drawCrashPlans } from "../crash-plans.ts";
import { muteWarnings } from "../mute-warnings.ts";

beforeEach(muteWarnings);

test("a restarted node answers as before", async () => {
  const plans = await drawCrashPlans({
    nodeCounts: [2, 3],
    maxDown: 3,
    getCatchUpMs: () => 1_000,
    acksBeforeReplicating: false,
    listOperations: (value) => [`echo "${value}"`],
    listFinalOperations: () => ['echo "last"'],
  });
  for (const plan of plans) {
    await simulate(server, { ...plan, workload: "echo" }, ({ operations }) => {
      const outcomes = operations.filter(({ request }) => request === "last").map(({ outcome }) => outcome);
      expect(outcomes).toEqual(Array(plan.nodes).fill("ok"));
    });
  }
});
