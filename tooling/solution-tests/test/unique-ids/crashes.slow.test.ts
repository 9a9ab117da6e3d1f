/** The write-up's guarantee under crashes. */

import { simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/unique-ids";
import { beforeEach, expect, test } from "vitest";
import { drawCrashPlans } from "../crash-plans.ts";
import { muteWarnings } from "../mute-warnings.ts";

beforeEach(muteWarnings);

test("no ID is repeated, however many nodes crash", async () => {
  const plans = await drawCrashPlans({
    nodeCounts: [2, 3],
    maxDown: 3,
    getCatchUpMs: () => 1_000,
    acksBeforeReplicating: false,
    listOperations: () => ["generate"],
    listFinalOperations: () => ["generate"],
  });
  for (const plan of plans) {
    await simulate(server, { ...plan, workload: "unique-ids" }, ({ operations }) => {
      const served = operations.filter(({ f, outcome }) => f === "generate" && outcome === "ok");
      expect(served.length).toBeGreaterThan(plan.nodes);
      expect(new Set(served.map(({ response }) => response)).size).toBe(served.length);
    });
  }
});
