/** The write-up's guarantee under crashes. The tests read every write back. */

import { isDeepStrictEqual } from "node:util";
import { simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/txn";
import { beforeEach, expect, test } from "vitest";
import { drawCrashPlans } from "../crash-plans.ts";
import { muteWarnings } from "../mute-warnings.ts";

beforeEach(muteWarnings);

const MODEL = "--consistency-models causal";

test("an acknowledged write survives the crash of any or all nodes, and every request is served", async () => {
  const plans = await drawCrashPlans({
    nodeCounts: [2, 3],
    maxDown: 3,
    getCatchUpMs: (latencyMs) => 3_000 + 10 * latencyMs,
    acksBeforeReplicating: false,
    listOperations: (value) => [`txn [[:w ${value} ${value}]]`],
    listFinalOperations(valueCount) {
      const reads = Array.from({ length: valueCount }, (_, index) => `[:r ${index + 1} nil]`);
      return [`txn [${reads.join(" ")}]`];
    },
  });
  for (const plan of plans) {
    // The plan has its own final reads, which must be the last operations.
    const options = `${plan.options} ${MODEL} --no-final-phase`;
    await simulate(server, { ...plan, workload: "txn-rw-register", options }, ({ operations }) => {
      const txns = operations.filter(({ f }) => f === "txn");
      const faultTimes = operations
        .filter(({ process }) => process === "nemesis")
        .map(({ startedAt }) => startedAt);
      // A request that arrives at the very moment of a kill gets no reply.
      const unserved = txns.filter(
        ({ outcome, startedAt }) => outcome !== "ok" && !faultTimes.includes(startedAt),
      );
      expect(unserved).toEqual([]);
      const finalReads = txns.slice(-plan.nodes);
      for (let value = 1; value <= txns.length - plan.nodes; value += 1) {
        const write = txns.find(({ request }) => isDeepStrictEqual(request, [["w", value, value]]));
        if (write?.outcome === "info") continue;
        for (const { response } of finalReads) expect(response).toContainEqual(["r", value, value]);
      }
    });
  }
});

test.each(["kill n1", "power-loss n1", "power-loss n0 n1"])(
  "a write that no peer has survives %s, and then spreads",
  async (fault) => {
    const script = [
      "1-3s cut n1",
      "1.01s n1 txn [[:w 1 10]]",
      `1.02-1.5s ${fault}`,
      "1.6s n1 txn [[:r 1 nil]]",
      "6s n0 txn [[:r 1 nil]]",
    ];
    const run = { workload: "txn-rw-register", nodes: 2, latency: 0, timeLimit: 7, seeds: 1 } as const;
    await simulate(server, { ...run, script, options: MODEL }, ({ operations }) => {
      const responses = operations.filter(({ f }) => f === "txn").map(({ response }) => response);
      expect(responses.slice(1, 3)).toEqual([[["r", 1, 10]], [["r", 1, 10]]]);
    });
  },
);
