import { NS_PER_MS } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { Random } from "../random/random.ts";
import { LATENCY_DISTRIBUTIONS } from "../vocabulary.ts";
import {
  createDelaySampler,
  createLatencySampler,
  type Delays,
  type Impairment,
  type MessageScheduler,
} from "./message.ts";
import { SimulatedNetwork } from "./simulated-network.ts";

describe("latency", () => {
  const nodes = { src: "n0", dest: "n1" };

  function sampleLatencies(
    distribution: (typeof LATENCY_DISTRIBUTIONS)[number],
    mean: number,
    count: number,
  ): number[] {
    const draw = createLatencySampler({ distribution, mean }, Random.fromSeed(1));
    return Array.from({ length: count }, () => draw(nodes));
  }

  const average = (values: readonly number[]): number =>
    values.reduce((sum, value) => sum + value, 0) / values.length;

  test("every distribution gives non-negative whole milliseconds", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...LATENCY_DISTRIBUTIONS), fc.nat(1000), (distribution, mean) => {
        for (const draw of sampleLatencies(distribution, mean, 20)) {
          expect(Number.isInteger(draw) && draw >= 0).toBe(true);
        }
      }),
    );
  });

  test("constant always gives the mean", () => {
    expect(new Set(sampleLatencies("constant", 100, 50))).toEqual(new Set([100]));
  });

  test("uniform covers exactly the integers below twice the mean", () => {
    expect(new Set(sampleLatencies("uniform", 5, 1000))).toEqual(new Set([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]));
  });

  test("exponential is rounded down, which lowers its mean by about 0.5 ms, and has a long tail", () => {
    const values = sampleLatencies("exponential", 100, 20_000);
    expect(Math.abs(average(values) - 99.5)).toBeLessThan(3);
    expect(Math.max(...values)).toBeGreaterThan(700);
  });

  describe("by route", () => {
    const draw = createLatencySampler({ distribution: "constant", mean: 100 }, Random.fromSeed(1));

    test.each([
      ["c3", "n0", 0],
      ["n0", "c3", 0],
      ["n0", "n1", 100],
      ["n0", "lin-kv", 100],
      ["seq-kv", "n0", 100],
    ])("%s to %s takes %i ms", (src, dest, latency) => {
      expect(draw({ src, dest })).toBe(latency);
    });
  });
});

describe("impairments", () => {
  const NODES = new Set(["n0", "n1", "n2"]);
  const noImpairment: Impairment = { loss: 0, duplicate: 0, reorderMs: 0, slowMs: new Map() };

  /** Samples the delays of `count` messages on one route. */
  function sampleDelays(
    impairment: Partial<Impairment>,
    count: number,
    src = "n0",
    dest = "n1",
    seed = 1,
  ): Delays[] {
    const draw = createDelaySampler({ ...noImpairment, ...impairment }, Random.fromSeed(seed), NODES);
    return Array.from({ length: count }, () => draw({ src, dest }));
  }

  const probability = fc.double({ min: 0, max: 1, noNaN: true });
  const anyImpairment = fc.record({
    loss: probability,
    duplicate: probability,
    reorderMs: fc.nat(1000),
    slowMs: fc.constant(new Map([["n1", 70]])),
  });

  describe("loss", () => {
    test.each([0, 0.05, 0.2, 1])(
      "with probability %d loses that share of messages, within five standard deviations",
      (loss) => {
        const count = 20_000;
        const lost = sampleDelays({ loss }, count).filter((delays) => delays.length === 0).length;
        expect(Math.abs(lost - loss * count)).toBeLessThanOrEqual(5 * Math.sqrt(count * loss * (1 - loss)));
      },
    );

    test("is independent from one message to the next", () => {
      const lost = sampleDelays({ loss: 0.5 }, 20_000).map((delays) => delays.length === 0);
      const consecutiveLosses = lost.filter((isLost, i) => isLost && lost[i + 1] === true).length;
      expect(Math.abs(consecutiveLosses - 5000)).toBeLessThan(500);
    });
  });

  test("duplicates the requested share of messages between nodes, with at most two copies", () => {
    const copies = sampleDelays({ duplicate: 0.1 }, 20_000).map((delays) => delays.length);
    expect(new Set(copies)).toEqual(new Set([1, 2]));
    const twice = copies.filter((count) => count === 2).length;
    expect(Math.abs(twice - 2000)).toBeLessThanOrEqual(5 * Math.sqrt(20_000 * 0.1 * 0.9));
  });

  test("each copy gets its own delay, below reorderMs", () => {
    const twice = sampleDelays({ duplicate: 1, reorderMs: 50 }, 1000);
    expect(twice.flat().every((delay) => delay >= 0 && delay < 50)).toBe(true);
    expect(twice.filter(([first, second]) => first !== second).length).toBeGreaterThan(990);
  });

  test("a slow node delays both directions, and the delays of two slow nodes add up", () => {
    const slowMs = new Map([
      ["n0", 100],
      ["n1", 20],
    ]);
    expect(sampleDelays({ slowMs }, 1, "n0", "n1")).toEqual([[120]]);
    expect(sampleDelays({ slowMs }, 1, "n2", "n1")).toEqual([[20]]);
    expect(sampleDelays({ slowMs }, 1, "n0", "seq-kv")).toEqual([[100]]);
    expect(sampleDelays({ slowMs }, 1, "n2", "n2")).toEqual([[0]]);
  });

  test("client traffic is never impaired", async () => {
    await fc.assert(
      fc.property(anyImpairment, (impairment) => {
        const all = [
          ...sampleDelays(impairment, 20, "c3", "n1"),
          ...sampleDelays(impairment, 20, "n1", "c3"),
        ];
        expect(all.every((delays) => delays.length === 1 && delays[0] === 0)).toBe(true);
      }),
    );
  });

  test("service traffic can be lost but is never duplicated", () => {
    const all = [
      ...sampleDelays({ duplicate: 1 }, 20, "n0", "lin-kv"),
      ...sampleDelays({ duplicate: 1 }, 20, "lin-kv", "n0"),
    ];
    expect(all.every((delays) => delays.length === 1)).toBe(true);
    expect(sampleDelays({ loss: 1 }, 1, "n0", "lin-kv")).toEqual([[]]);
  });

  test("each kind of fault hits the same messages regardless of the other kinds", async () => {
    await fc.assert(
      fc.property(anyImpairment, fc.nat(), (impairment, seed) => {
        const { loss, duplicate, reorderMs } = impairment;
        const all = sampleDelays(impairment, 50, "n0", "n2", seed);
        const onlyLoss = sampleDelays({ loss }, 50, "n0", "n2", seed);
        const noLoss = sampleDelays({ duplicate, reorderMs }, 50, "n0", "n2", seed);
        expect(all).toEqual(noLoss.map((delays, i) => (onlyLoss[i]?.length === 0 ? [] : delays)));
      }),
    );
  });

  test("a higher loss rate loses every message that a lower one loses", () => {
    const weak = sampleDelays({ loss: 0.1 }, 1000);
    const strong = sampleDelays({ loss: 0.3 }, 1000);
    expect(weak.every((delays, i) => delays.length > 0 || strong[i]?.length === 0)).toBe(true);
  });
});

describe("a scheduler", () => {
  test("can reorder and drop messages before time advances, and never sees client traffic", async () => {
    const held: ((delays: Delays) => void)[] = [];
    const scheduler: MessageScheduler = {
      hold: (_, release) => held.push(release),
      beforeTimePasses: () => {
        held.pop()?.([1]);
        held.pop()?.([]);
        held.pop()?.([2]);
      },
    };
    const clock = new VirtualClock((next) => scheduler.beforeTimePasses(next));
    const latency = { distribution: "constant", mean: 0 } as const;
    const trace = { write: () => {} };
    const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace, scheduler });
    const arrivals: string[] = [];
    for (const address of ["n0", "n1", "c0"])
      network.attach(address, ({ body }) => arrivals.push(`${clock.now() / NS_PER_MS} ${body}`));

    for (const body of ["first", "second", "third"]) network.send({ src: "n0", dest: "n1", body });
    network.send({ src: "c0", dest: "n0", body: "request" });
    await clock.run(new Promise<void>((resolve) => clock.schedule(9 * NS_PER_MS, resolve)));
    expect(arrivals).toEqual(["0 request", "1 third", "2 first"]);
  });
});
