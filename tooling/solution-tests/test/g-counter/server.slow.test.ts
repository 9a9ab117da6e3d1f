import { simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/g-counter";
import { expect, test } from "vitest";

const ALL_FAULTS = ["partition", "one-way", "pause", "kill", "loss", "duplicate", "reorder", "slow"] as const;

test("no add is lost or counted twice under network faults and crashes", async () => {
  const options = "--concurrency 4n";
  const load = { workload: "g-counter", nodes: [3, 5], timeLimit: 20, options } as const;
  await simulate(server, { ...load, faults: ALL_FAULTS, seeds: 5 });
});

test("challenge 4 takes at most 1.2 messages per operation", async () => {
  const load = { workload: "g-counter", nodes: 3, latency: 0, rate: 100, timeLimit: 20, seeds: 3 } as const;
  await simulate(server, load, ({ messagesPerOperation }) => {
    expect(messagesPerOperation).toBeLessThanOrEqual(1.2);
  });
});

test("an acknowledged add survives the crash of its node", async () => {
  const script = ["1s n0 add 5", "1.2-9s kill n0", "2s n1 read"];
  await simulate(
    server,
    { workload: "g-counter", nodes: 2, seeds: 5, latency: 10, script },
    ({ operations }) => {
      expect(operations.find(({ f }) => f === "read")?.response).toBe(5);
    },
  );
});

test.each([1, 3])("%d nodes serve adds and reads at a latency of one second", async (nodes) => {
  const load = { workload: "g-counter", nodes, latency: 1_000, timeLimit: 20, seeds: 2 } as const;
  await simulate(server, { ...load, options: "--concurrency 1n" });
});
