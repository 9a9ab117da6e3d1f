/** One short run for each solution that stores data. The `crashes.slow.test.ts` files try many more. */
import { server as broadcast } from "@gossip-glomers/broadcast";
import { simulate } from "@gossip-glomers/cli/simulate";
import { server as gCounter } from "@gossip-glomers/g-counter";
import { server as kafka } from "@gossip-glomers/kafka";
import { server as txn } from "@gossip-glomers/txn";
import { expect, test } from "vitest";

test.each([
  { workload: "broadcast", server: broadcast, write: "broadcast 731", read: "read" },
  { workload: "g-counter", server: gCounter, write: "add 731", read: "read" },
  { workload: "kafka", server: kafka, write: 'send [[:send "0" 731]]', read: "poll [[:poll]]" },
  { workload: "txn-rw-register", server: txn, write: "txn [[:w 1 731]]", read: "txn [[:r 1 nil]]" },
] as const)("$workload keeps an acknowledged write when all nodes lose power", async (row) => {
  const script = [`1s n0 ${row.write}`, "1.001-2s power-loss n0 n1", `5s n1 ${row.read}`];
  const options = row.server === txn ? "--consistency-models causal" : "";
  await simulate(
    row.server,
    { workload: row.workload, nodes: 2, latency: 0, seeds: 1, script, options },
    (run) => {
      const replies = run.operations.filter(({ node, outcome }) => node === "n1" && outcome === "ok");
      expect(JSON.stringify(replies.map(({ response }) => response))).toContain("731");
    },
  );
});
