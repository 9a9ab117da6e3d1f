import { createServer, server } from "@gossip-glomers/kafka";
import { simulate } from "@gossip-glomers/workbench/simulate";
import { expect, test } from "vitest";

const FAULTS = ["partition", "one-way", "pause", "loss", "duplicate", "reorder", "slow"] as const;

test.each(["gossip", "lin-kv"] as const)(
  "%s: no message is lost, and no poll skips one",
  async (strategy) => {
    await simulate(createServer({ strategy }), { workload: "kafka", faults: FAULTS, seeds: 5 });
  },
);

test("lin-kv: nothing is lost when nodes crash", async () => {
  const faults = ["kill", "loss"] as const;
  await simulate(createServer({ strategy: "lin-kv" }), {
    workload: "kafka",
    nodes: [3, 5],
    faults,
    seeds: 5,
  });
});

test("gossip: an operation costs at most 0.06 messages, and polls lag by at most 150 ms", async () => {
  const load = { workload: "kafka", nodes: 2, latency: 0, rate: 1_000, seeds: 1 } as const;
  await simulate(server, { ...load, options: "--concurrency 2n" }, ({ messagesPerOperation, worstLag }) => {
    expect(messagesPerOperation).toBeLessThanOrEqual(0.06);
    expect(worstLag).toBeLessThanOrEqual(150);
  });
});

test.each([500, 1_000])("gossip with acks: sends succeed at a latency of %d ms", async (latency) => {
  await simulate(createServer({ acks: 1 }), {
    workload: "kafka",
    nodes: 2,
    latency,
    timeLimit: 20,
    seeds: 1,
  });
});

test("lin-kv: an operation costs at most 2 messages, and polls lag by at most 50 ms", async () => {
  const load = { workload: "kafka", nodes: 2, latency: 0, rate: 1_000, timeLimit: 5, seeds: 1 } as const;
  await simulate(createServer({ strategy: "lin-kv" }), { ...load, options: "--concurrency 2n" }, (run) => {
    expect(run.messagesPerOperation).toBeLessThanOrEqual(2);
    expect(run.worstLag).toBeLessThanOrEqual(50);
  });
});
