/** The write-up's guarantee under crashes. The workload's checker allows lost writes, so the tests read them back. */

import { server } from "@gossip-glomers/txn";
import { simulate } from "@gossip-glomers/workbench/simulate";
import { beforeEach, expect, test } from "vitest";
import { drawCrashPlans } from "../crash-plans.ts";
import { muteWarnings } from "../mute-warnings.ts";

beforeEach(muteWarnings);

const MODEL = "--consistency-models read-committed";

test("a write that has had time to spread survives rolling restarts, and every request is served", async () => {
  const plans = drawCrashPlans({
    nodeCounts: [2, 3],
    maxDown: 1,
    getCatchUpMs: (latencyMs) => 3_000 + 10 * latencyMs,
    acksBeforeReplicating: true,
    listOperations: (value) => [`txn [[:w ${value} ${value}]]`],
    listFinalOperations(valueCount) {
      const reads = Array.from({ length: valueCount }, (_, index) => `[:r ${index + 1} nil]`);
      return [`txn [${reads.join(" ")}]`];
    },
  });
  for (const plan of plans) {
    const options = `${plan.options} ${MODEL}`;
    await simulate(server, { ...plan, workload: "txn-rw-register", options }, ({ operations }) => {
      const txns = operations.filter(({ f }) => f === "txn");
      expect(txns.filter(({ outcome }) => outcome !== "ok")).toEqual([]);
      const writeCount = txns.length - plan.nodes;
      const everyWrite = Array.from({ length: writeCount }, (_, index) => ["r", index + 1, index + 1]);
      const finalReads = txns.slice(writeCount).map(({ response }) => response);
      expect(finalReads).toEqual(Array(plan.nodes).fill(everyWrite));
    });
  }
});

test("a restarted node recovers a write by itself, before the other node restarts too", async () => {
  const script = [
    "0.5s n0 txn [[:w 1 10]]",
    "1.5s n1 txn [[:r 1 nil]]",
    "2-2.1s kill n1",
    "9-9.1s kill n0",
    "30s n0 txn [[:r 1 nil]]",
    "30s n1 txn [[:r 1 nil]]",
    "40s n0 txn [[:r 1 nil]]",
    "40s n1 txn [[:r 1 nil]]",
  ];
  const run = { workload: "txn-rw-register", nodes: 2, latency: 0, timeLimit: 41, seeds: 1 } as const;
  await simulate(server, { ...run, script, options: MODEL }, ({ operations }) => {
    const responses = operations.filter(({ f }) => f === "txn").map(({ response }) => response);
    expect(responses.slice(1)).toEqual(Array(5).fill([["r", 1, 10]]));
  });
});
