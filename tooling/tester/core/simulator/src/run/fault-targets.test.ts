import type { Grudge } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Random } from "../random/random.ts";
import {
  drawGrudge,
  drawOneWayGrudge,
  drawTargets,
  NODE_SPECS,
  ONE_WAY_KINDS,
  PARTITION_KINDS,
  type PartitionKind,
} from "./fault-targets.ts";

describe("partitions", () => {
  const createNodes = (count: number): string[] => Array.from({ length: count }, (_, index) => `n${index}`);

  /** Checks `property` on random clusters of 1 to 25 nodes, with random seeds. */
  async function forEachGrudge(
    kind: PartitionKind,
    property: (grudge: Grudge, nodes: readonly string[]) => void,
  ) {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 25 }), fc.maxSafeInteger(), (count, seed) => {
        const nodes = createNodes(count);
        property(drawGrudge(kind, nodes, Random.fromSeed(seed)), nodes);
      }),
      { numRuns: 100 },
    );
  }

  const drops = (grudge: Grudge, receiver: string, source: string): boolean =>
    grudge.get(receiver)?.has(source) === true;

  const countBlockedLinks = (grudge: Grudge): number =>
    [...grudge.values()].reduce((sum, sources) => sum + sources.size, 0);

  function expectSymmetric(grudge: Grudge, nodes: readonly string[]) {
    const isOneWay = (a: string) => nodes.some((b) => drops(grudge, a, b) !== drops(grudge, b, a));
    expect(nodes.filter(isOneWay)).toEqual([]);
  }

  /**
   * Asserts that there are two sides, one of `size` nodes, and that each node drops exactly the other side.
   */
  function expectSplit(grudge: Grudge, nodes: readonly string[], size: number) {
    const sides = new Map<string, string[]>();
    for (const node of nodes) {
      const key = [...(grudge.get(node) ?? [])].sort().join();
      sides.set(key, [...(sides.get(key) ?? []), node]);
    }
    const expected = size === 0 || size === nodes.length ? [nodes.length] : [size, nodes.length - size];
    expect([...sides.values()].map((side) => side.length).sort()).toEqual([...expected].sort());
    for (const [dropped, side] of sides) {
      expect(side.some((node) => dropped.split(",").includes(node))).toBe(false);
    }
    expectSymmetric(grudge, nodes);
  }

  describe.each(PARTITION_KINDS)("%s", (kind) => {
    test("has an entry for every node, which lists only other nodes of the cluster", async () => {
      await forEachGrudge(kind, (grudge, nodes) => {
        expect([...grudge.keys()].sort()).toEqual([...nodes].sort());
        for (const [receiver, sources] of grudge) {
          expect(sources.has(receiver)).toBe(false);
          expect([...sources].filter((source) => !nodes.includes(source))).toEqual([]);
        }
      });
    });

    test("blocks nothing in a cluster of one", () => {
      expect(countBlockedLinks(drawGrudge(kind, ["n0"], Random.fromSeed(1)))).toBe(0);
    });

    test("depends on the seed", () => {
      const nodes = createNodes(5);
      const drawn = new Set(
        Array.from({ length: 20 }, (_, seed) => {
          const grudge = drawGrudge(kind, nodes, Random.fromSeed(seed));
          return nodes.map((node) => [...(grudge.get(node) ?? [])].sort().join()).join(";");
        }),
      );
      expect(drawn.size).toBeGreaterThan(3);
    });
  });

  test("one: a single node against all others", async () => {
    await forEachGrudge("one", (grudge, nodes) => expectSplit(grudge, nodes, 1));
  });

  test("majority: the smaller half, rounded down, against the rest", async () => {
    await forEachGrudge("majority", (grudge, nodes) =>
      expectSplit(grudge, nodes, Math.floor(nodes.length / 2)),
    );
  });

  test("minority-third: less than a third against the rest, and empty with up to three nodes", async () => {
    await forEachGrudge("minority-third", (grudge, nodes) => {
      expectSplit(grudge, nodes, Math.floor((nodes.length - 1) / 3));
      if (nodes.length <= 3) expect(countBlockedLinks(grudge)).toBe(0);
    });
  });

  describe("majorities-ring", () => {
    const listReachable = (grudge: Grudge, nodes: readonly string[], node: string): string[] =>
      nodes.filter((source) => !drops(grudge, node, source));

    test("lets every node reach a majority, and a minimal one with up to five nodes", async () => {
      await forEachGrudge("majorities-ring", (grudge, nodes) => {
        const majority = Math.floor(nodes.length / 2) + 1;
        for (const node of nodes) {
          const reachable = listReachable(grudge, nodes, node).length;
          expect(reachable).toBeGreaterThanOrEqual(majority);
          if (nodes.length <= 5) expect(reachable).toBe(majority);
          // Degrees stay balanced. If their sum would be odd, one node gets an extra link.
          else expect(reachable).toBeLessThanOrEqual(majority + 1);
        }
      });
    });

    test("gives each of three or five nodes a different majority", async () => {
      await fc.assert(
        fc.property(fc.constantFrom(3, 5), fc.maxSafeInteger(), (count, seed) => {
          const nodes = createNodes(count);
          const grudge = drawGrudge("majorities-ring", nodes, Random.fromSeed(seed));
          const views = nodes.map((node) => listReachable(grudge, nodes, node).join());
          expect(new Set(views).size).toBe(count);
        }),
      );
    });

    test("is symmetric, except with three nodes, where every link works in one direction only", async () => {
      await forEachGrudge("majorities-ring", (grudge, nodes) => {
        if (nodes.length !== 3) return expectSymmetric(grudge, nodes);
        for (const a of nodes) {
          for (const b of nodes) if (a !== b) expect(drops(grudge, a, b)).toBe(!drops(grudge, b, a));
        }
      });
    });

    test("with five nodes, leaves each node itself and its two neighbours on one ring", () => {
      const nodes = createNodes(5);
      const grudge = drawGrudge("majorities-ring", nodes, Random.fromSeed(9));
      const ring = ["n0"];
      for (let node: string | undefined = "n0"; node !== undefined;) {
        node = listReachable(grudge, nodes, node).find((other) => !ring.includes(other));
        if (node !== undefined) ring.push(node);
      }
      expect([...ring].sort()).toEqual(nodes);
      expect(listReachable(grudge, nodes, "n0")).toContain(ring.at(-1));
    });

    test("is a no-op with two nodes", () => {
      expect(countBlockedLinks(drawGrudge("majorities-ring", createNodes(2), Random.fromSeed(1)))).toBe(0);
    });
  });
});

describe("one-way faults", () => {
  const nodes = fc
    .integer({ min: 1, max: 30 })
    .map((count) => Array.from({ length: count }, (_, i) => `n${i}`));

  test("never block both directions of a link", async () => {
    await fc.assert(
      fc.property(nodes, fc.constantFrom(...ONE_WAY_KINDS), fc.nat(), (names, kind, seed) => {
        const grudge = drawOneWayGrudge(kind, names, Random.fromSeed(seed));
        const links = [...grudge].flatMap(([receiver, sources]) =>
          [...sources].map((source) => ({ receiver, source })),
        );
        const peerCount = names.length - 1;
        expect(links).toHaveLength(kind === "link" ? Math.min(1, peerCount) : peerCount);
        for (const { receiver, source } of links) {
          expect(source).not.toBe(receiver);
          expect(grudge.get(source)?.has(receiver) ?? false).toBe(false);
        }
      }),
    );
  });
});

describe("targets", () => {
  const nodes = fc
    .integer({ min: 1, max: 30 })
    .map((count) => Array.from({ length: count }, (_, i) => `n${i}`));

  test("are distinct nodes of the cluster, and at least one", async () => {
    await fc.assert(
      fc.property(nodes, fc.constantFrom(...NODE_SPECS), fc.nat(), (names, target, seed) => {
        const drawn = drawTargets(target, names, Random.fromSeed(seed));
        expect(drawn.length).toBeGreaterThan(0);
        expect(new Set(drawn).size).toBe(drawn.length);
        expect(names).toEqual(expect.arrayContaining([...drawn]));
      }),
    );
  });

  test.each([
    ["one", 1],
    ["minority-third", 1],
    ["minority", 2],
    ["majority", 3],
    ["all", 5],
  ] as const)("%s selects %d of five nodes", (target, size) => {
    expect(drawTargets(target, ["a", "b", "c", "d", "e"], Random.fromSeed(1))).toHaveLength(size);
  });
});
