/** The write-up's guarantee under crashes. */

import { simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/g-counter";
import { beforeEach, expect, test } from "vitest";
import { drawCrashPlans } from "../crash-plans.ts";
import { muteWarnings } from "../mute-warnings.ts";

beforeEach(muteWarnings);

test("an acknowledged add counts exactly once, however many nodes crash", async () => {
  const plans = await drawCrashPlans({
    nodeCounts: [2, 3],
    maxDown: 3,
    getCatchUpMs: (latencyMs) => 1_000 + 10 * latencyMs,
    acksBeforeReplicating: false,
    // With powers of two, few sets of adds have the same total, so the checker notices a lost or duplicated
    // add. More than twelve distinct deltas would produce too many possible totals.
    listOperations: (value) => [`add ${2 ** (value % 12)}`],
  });
  for (const plan of plans) {
    await simulate(server, { ...plan, workload: "g-counter" }, ({ operations }) => {
      const adds = operations.filter(({ f, outcome }) => f === "add" && outcome === "ok");
      const acknowledged = adds.reduce((sum, { request }) => sum + Number(request), 0);
      for (let index = 0; index < plan.nodes; index += 1) {
        const read = operations.findLast(({ f, node }) => f === "read" && node === `n${index}`);
        expect(read?.outcome).toBe("ok");
        expect(read?.response).toBeGreaterThanOrEqual(acknowledged);
      }
    });
  }
});

test.each([5.5, 22])("after a pause until %d s, a lost message delays no request for long", async (end) => {
  const script = [
    "0.5s n0 add 1",
    "2s n0 add 1",
    `2.05-${end}s pause n0`,
    "23-23.2s lose n0->seq-kv",
    "23.1s n0 add 1",
    "28s n0 read",
    "33s n0 add 1",
    "38s n0 read",
    "43s n0 read",
    "48s n0 read",
  ];
  const run = { workload: "g-counter", nodes: 2, latency: 100, timeLimit: 50, seeds: 1, script } as const;
  await simulate(server, run, ({ operations }) => {
    const afterPause = operations.filter(({ node, startedAt }) => node !== undefined && startedAt > 23_000);
    expect(afterPause.map(({ outcome }) => outcome)).toEqual(Array(8).fill("ok"));
  });
});
