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

test("eager acks: the full load is served, at under 1.3 messages per operation and 1 ms per send", async () => {
  const load = { workload: "kafka", nodes: 2, latency: 0.2, rate: 1_000, timeLimit: 2, seeds: 1 } as const;
  await simulate(createServer({ acks: 1, eager: true }), { ...load, options: "--concurrency 2n" }, (run) => {
    const sends = run.operations.filter(({ f }) => f === "send");
    const durationsMs = sends.map(({ startedAt, endedAt }) => endedAt - startedAt).toSorted((a, b) => a - b);
    expect(run.operations.length).toBeGreaterThan(1_900);
    expect(run.messagesPerOperation).toBeLessThan(1.3);
    expect(durationsMs[Math.floor(sends.length / 2)]).toBeLessThan(1);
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
