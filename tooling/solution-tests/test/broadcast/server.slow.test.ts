import { createServer, server } from "@gossip-glomers/broadcast";
import { simulate } from "@gossip-glomers/cli/simulate";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, test } from "vitest";

const FAULTS = ["partition", "one-way", "pause", "loss", "duplicate", "reorder", "slow"] as const;

test("every value reaches every node, despite network faults and pauses", async () => {
  const sweep = { workload: "broadcast", faults: FAULTS } as const;
  await simulate(server, { ...sweep, seeds: [1, 2, 3, ...includeIfNightly(4, 5, 6, 7, 8, 9, 10)] });
  await simulate(createServer({ profile: "frugal" }), {
    ...sweep,
    seeds: [1, 2, ...includeIfNightly(3, 4, 5)],
  });
});

test.each([
  { profile: "quick", maxMessages: 2, maxLatencyMs: 420 },
  { profile: "frugal", maxMessages: 0.5, maxLatencyMs: 1_600 },
] as const)(
  "$profile: 25 nodes need at most $maxMessages messages per operation and $maxLatencyMs ms",
  async (target) => {
    const load = {
      workload: "broadcast",
      nodes: 25,
      latency: 100,
      rate: 100,
      seeds: [1, ...includeIfNightly(2)],
      options: "--jitter",
    } as const;
    await simulate(createServer({ profile: target.profile }), load, ({ messagesPerOperation, latency }) => {
      expect(messagesPerOperation).toBeLessThanOrEqual(target.maxMessages);
      expect(latency.max).toBeLessThanOrEqual(target.maxLatencyMs);
    });
  },
);

test("quick: the median does not jump at any latency from 95 to 110 ms", async () => {
  const load = {
    workload: "broadcast",
    nodes: 25,
    rate: 100,
    seeds: 1,
    options: "--concurrency 1n --jitter",
  } as const;
  const medians: number[] = [];
  for (const latency of [95, 100, 105, 110]) {
    await simulate(server, { ...load, latency }, (run) => void medians.push(run.latency.median));
  }
  // The median doubles if most values just miss a batch.
  expect(Math.max(...medians) / Math.min(...medians)).toBeLessThan(1.5);
});

test("with --jitter, part 3e gets the figures that Maelstrom 0.2.4 measured", async () => {
  const load = {
    workload: "broadcast",
    nodes: 25,
    latency: 100,
    rate: 100,
    timeLimit: 20,
    seeds: [1, ...includeIfNightly(2, 3, 4, 5)],
  } as const;
  const options = "--concurrency 1n --jitter";
  await simulate(createServer({ part: "3e" }), { ...load, options }, ({ messagesPerOperation, latency }) => {
    expect(Math.abs(messagesPerOperation / 2.1 - 1)).toBeLessThan(0.1);
    expect(Math.abs(latency.median / 485 - 1)).toBeLessThan(0.15);
    expect(Math.abs(latency.max / 884 - 1)).toBeLessThan(0.15);
  });
});

test.each([400, 2_000])("at a latency of %d ms, all gossip still goes through the hub", async (latency) => {
  await simulate(server, { workload: "broadcast", nodes: 5, latency, rate: 50, seeds: 1 }, ({ messages }) => {
    const isBetweenFollowers = (addresses: readonly string[]): boolean =>
      addresses.every((id) => /^n[1-4]$/.test(id));
    expect(messages.filter(({ src, dest }) => isBetweenFollowers([src, dest]))).toEqual([]);
  });
});

test("nodes that are cut off from the hub exchange values again within four seconds", async () => {
  const script = ["1-15s cut n0 n1", "2s n4 broadcast 7", "6s n2 read", "6s n3 read", "6s n0 read"];
  const options = { workload: "broadcast", nodes: 5, latency: 100, seeds: 5, script } as const;
  await simulate(server, options, ({ operations }) => {
    const reads = operations.filter(({ f, startedAt }) => f === "read" && startedAt < 7_000);
    expect(reads.map(({ node, response }) => [node, response])).toEqual([
      ["n2", [7]],
      ["n3", [7]],
      ["n0", []],
    ]);
  });
});

test.each([
  { profile: "quick", delayMs: 1_000 },
  { profile: "quick", delayMs: 2_400 },
  { profile: "frugal", delayMs: 1_000 },
  { profile: "frugal", delayMs: 2_400 },
] as const)(
  "$profile: long after a latency of $delayMs ms, nodes that lose the hub exchange values within 14 s",
  async ({ profile, delayMs }) => {
    const links = "n0->n1 n0->n2 n1->n0 n2->n0";
    const script = [
      `0-10s delay ${links} ${delayMs}ms`,
      "30-50s cut n0",
      "31s n1 broadcast 7",
      "45s n2 read",
    ];
    const run = { workload: "broadcast", nodes: 3, latency: 100, timeLimit: 50, seeds: 3, script } as const;
    await simulate(createServer({ profile }), run, ({ operations }) => {
      expect(operations.find(({ f }) => f === "read")?.response).toEqual([7]);
    });
  },
);

test("in a quiet cluster, the timeouts of the nodes that have lost the hub do not add up", async () => {
  const script = ["3-12s cut n0", "3s n2 broadcast 1", "3.1s n4 broadcast 2", "7s n3 read"];
  await simulate(server, { workload: "broadcast", nodes: 5, latency: 100, seeds: 10, script }, (run) => {
    expect(run.operations.find(({ f }) => f === "read")?.response).toEqual([1, 2]);
  });
});

test.each(["3c", "3d", "3e"] as const)("part %s stops resending on a slow network", async (part) => {
  const run = {
    workload: "broadcast",
    nodes: 2,
    latency: 1_200,
    seeds: 1,
    script: "1s n0 broadcast 7",
  } as const;
  await simulate(createServer({ part }), run, ({ messages }) => {
    expect(messages.filter(({ src, dest }) => src === "n0" && dest === "n1")).toHaveLength(3);
  });
});

test("after a partition, nodes return to a single hub and the message cost stays low", async () => {
  const load = { workload: "broadcast", nodes: 10, latency: 100, rate: 50, timeLimit: 20 } as const;
  await simulate(
    server,
    { ...load, seeds: [1, ...includeIfNightly(2, 3)], script: "1-4s cut n0" },
    ({ messagesPerOperation }) => {
      expect(messagesPerOperation).toBeLessThanOrEqual(2);
    },
  );
});

test("a restarted hub recovers all values", async () => {
  const script = ["0.1s n1 broadcast 7", "3-4s kill n0", "5s n0 read", "8s n0 read"];
  await simulate(server, { workload: "broadcast", nodes: 3, seeds: 5, script }, ({ operations }) => {
    expect(operations.findLast(({ node }) => node === "n0")?.response).toEqual([7]);
  });
});
