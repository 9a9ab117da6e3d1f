import { simulate } from "@gossip-glomers/cli/simulate";
import { createServer, server } from "@gossip-glomers/txn";
import { expect, test } from "vitest";

const FAULTS = ["partition", "one-way", "pause", "loss", "duplicate", "reorder", "slow"] as const;

test("histories are read atomic and causally consistent under network faults and pauses", async () => {
  const options = "--consistency-models causal,read-atomic";
  await simulate(server, { workload: "txn-rw-register", faults: FAULTS, seeds: 7, options });
});

test("clients are served on both sides of a partition", async () => {
  const options = "--availability total --consistency-models read-committed --concurrency 2n";
  await simulate(server, { workload: "txn-rw-register", faults: ["partition"], seeds: 5, options });
});

test("after a partition, all nodes converge on the last write", async () => {
  const script = [
    "0.5s n0 txn [[:w 1 10]]",
    "1-6s cut n0",
    "2s n0 txn [[:w 1 11]]",
    "3s n1 txn [[:w 1 12]]",
    "9s n0 txn [[:r 1 nil]]",
    "9s n2 txn [[:r 1 nil]]",
  ];
  const options = "--consistency-models read-committed";
  await simulate(server, { workload: "txn-rw-register", nodes: 3, script, options, seeds: 3 }, (run) => {
    const read = ["r", 1, 12];
    const reads = run.operations.filter(({ f }) => f === "txn").slice(3, 5);
    expect(reads.map(({ response }) => response)).toEqual([[read], [read]]);
  });
});

test.each(["6b", "6c"] as const)("part %s stops resending on a slow network", async (part) => {
  const script = ["1s n0 txn [[:w 1 7]]", "9s n1 txn [[:r 1 nil]]"];
  const run = { workload: "txn-rw-register", nodes: 2, latency: 1_200, seeds: 1, script } as const;
  // The final phase would write more, and so send more.
  await simulate(createServer({ part }), { ...run, options: "--no-final-phase" }, ({ messages }) => {
    expect(messages.filter(({ src, dest }) => src === "n0" && dest === "n1")).toHaveLength(3);
  });
});
