import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Random, Xoshiro128 } from "./random.ts";

const seeds = fc.maxSafeInteger();

function take<T>(count: number, draw: () => T): T[] {
  return Array.from({ length: count }, draw);
}

describe("test vectors", () => {
  test("xoshiro128** from the state 1, 2, 3, 4", () => {
    const generator = new Xoshiro128([1, 2, 3, 4]);
    expect(take(10, () => generator.next())).toEqual([
      11520, 0, 5927040, 70819200, 2031721883, 1637235492, 1287239034, 3734860849, 3729100597, 4258142804,
    ]);
  });

  // This vector is our own. It pins the streams, so that the commands of stored runs repeat them.
  test("the streams of seed 42", () => {
    const root = Random.fromSeed(42);
    expect(take(3, () => root.integer(1000))).toMatchInlineSnapshot(`
      [
        797,
        427,
        125,
      ]
    `);
    const latency = root.split("latency");
    expect(take(3, () => latency.float())).toMatchInlineSnapshot(`
      [
        0.5264118838988249,
        0.4569100364108726,
        0.5215259003907484,
      ]
    `);
  });
});

test("isFresh is true until the first draw, and again after rewound()", () => {
  const draws: readonly ((random: Random) => unknown)[] = [
    (random) => random.float(),
    (random) => random.integer(10),
    (random) => random.integer(2 ** 40),
    (random) => random.exponential(1),
    (random) => random.choice(["a", "b"]),
    (random) => random.shuffle(["a", "b"]),
  ];
  for (const draw of draws) {
    const random = Random.fromSeed(1);
    random.split("other").float();
    expect(random.isFresh).toBe(true);
    draw(random);
    expect(random.isFresh).toBe(false);
    expect(random.rewound().isFresh).toBe(true);
  }
});

describe("split", () => {
  test("is independent of draws from the parent and from siblings", async () => {
    await fc.assert(
      fc.property(seeds, fc.nat(20), fc.nat(20), (seed, drawn, drawnBySibling) => {
        const early = Random.fromSeed(seed).split("latency");
        const parent = Random.fromSeed(seed);
        const sibling = parent.split("workload");
        take(drawn, () => parent.float());
        take(drawnBySibling, () => sibling.float());
        const late = parent.split("latency");
        expect(take(5, () => late.float())).toEqual(take(5, () => early.float()));
      }),
    );
  });

  test("gives each name a stream distinct from the others and from the parent's", async () => {
    await fc.assert(
      fc.property(seeds, fc.uniqueArray(fc.string(), { minLength: 2, maxLength: 6 }), (seed, purposes) => {
        const root = Random.fromSeed(seed);
        const streams = [root, ...purposes.map((purpose) => root.split(purpose))];
        const starts = streams.map((stream) => take(2, () => stream.float()).join());
        expect(new Set(starts).size).toBe(starts.length);
      }),
    );
  });

  test("distinguishes a path from its concatenation and its reverse", () => {
    const root = Random.fromSeed(1);
    const starts = [
      root.split("ab"),
      root.split("a").split("b"),
      root.split("b").split("a"),
      root.split("a"),
      root.split("b"),
    ].map((stream) => stream.float());
    expect(new Set(starts).size).toBe(5);
  });
});

test("rewound() replays the stream without affecting the original", async () => {
  await fc.assert(
    fc.property(seeds, fc.nat(20), (seed, drawn) => {
      const stream = Random.fromSeed(seed);
      const first = take(5, () => stream.float());
      take(drawn, () => stream.float());
      const control = Random.fromSeed(seed);
      take(5 + drawn, () => control.float());
      const replay = stream.rewound();
      expect(take(5, () => replay.float())).toEqual(first);
      expect(stream.float()).toBe(control.float());
      expect(replay.split("a").float()).toBe(stream.split("a").float());
    }),
  );
});

describe("draws", () => {
  test("are the same for the same seed and differ for another", async () => {
    await fc.assert(
      fc.property(seeds, seeds, (seedA, seedB) => {
        fc.pre(seedA !== seedB);
        const streams = [seedA, seedA, seedB].map((seed) => Random.fromSeed(seed));
        const [a, b, c] = streams.map((stream) => take(4, () => stream.float()));
        expect(b).toEqual(a);
        expect(c).not.toEqual(a);
      }),
    );
  });

  test("float stays in [0, 1) and has 53 bits", () => {
    const random = Random.fromSeed(7);
    const draws = take(1000, () => random.float());
    expect(draws.every((draw) => draw >= 0 && draw < 1)).toBe(true);
    expect(draws.every((draw) => Number.isInteger(draw * 2 ** 53))).toBe(true);
    expect(draws.some((draw) => !Number.isInteger(draw * 2 ** 52))).toBe(true);
  });

  test("integer stays below its bound, for any bound up to 2^53", async () => {
    const bounds = fc.oneof(fc.integer({ min: 1, max: 10 }), fc.integer({ min: 1, max: 2 ** 53 - 1 }));
    await fc.assert(
      fc.property(seeds, bounds, (seed, bound) => {
        const random = Random.fromSeed(seed);
        for (const draw of take(20, () => random.integer(bound))) {
          expect(Number.isInteger(draw) && draw >= 0 && draw < bound).toBe(true);
        }
      }),
    );
  });

  // With this bound, a plain remainder would make each value in the lowest third twice as likely as any
  // other.
  test("integer has no modulo bias", () => {
    const random = Random.fromSeed(3);
    const bound = 0.75 * 2 ** 32;
    const low = take(30_000, () => random.integer(bound)).filter((draw) => draw < bound / 3).length;
    expect(low).toBeGreaterThan(9_600);
    expect(low).toBeLessThan(10_400);
  });

  test("integer rejects an invalid bound", () => {
    for (const bound of [0, -1, 0.5, Number.NaN, 2 ** 54]) {
      expect(() => Random.fromSeed(1).integer(bound)).toThrow(/is no bound/);
    }
  });

  test("exponential has the requested mean and a long tail", () => {
    const random = Random.fromSeed(5);
    const draws = take(20_000, () => random.exponential(100));
    const mean = draws.reduce((sum, draw) => sum + draw, 0) / draws.length;
    expect(draws.every((draw) => draw >= 0)).toBe(true);
    expect(Math.abs(mean - 100)).toBeLessThan(3);
    expect(Math.max(...draws)).toBeGreaterThan(700);
  });

  test("shuffle returns a permutation and does not mutate its argument", async () => {
    await fc.assert(
      fc.property(seeds, fc.array(fc.nat()), (seed, items) => {
        const before = [...items];
        const shuffled = Random.fromSeed(seed).shuffle(items);
        expect(items).toEqual(before);
        expect([...shuffled].sort()).toEqual([...items].sort());
      }),
    );
  });

  test("shuffle is uniform over the six permutations of three items", () => {
    const random = Random.fromSeed(11);
    const counts = new Map<string, number>();
    for (const order of take(12_000, () => random.shuffle(["a", "b", "c"]).join(""))) {
      counts.set(order, (counts.get(order) ?? 0) + 1);
    }
    expect(counts.size).toBe(6);
    for (const count of counts.values()) expect(Math.abs(count - 2_000)).toBeLessThan(200);
  });

  test("choice returns one of the items, and rejects an empty array", async () => {
    await fc.assert(
      fc.property(seeds, fc.array(fc.nat(), { minLength: 1 }), (seed, items) => {
        expect(items).toContain(Random.fromSeed(seed).choice(items));
      }),
    );
    expect(() => Random.fromSeed(1).choice([])).toThrow(/nothing to choose from/);
  });

  test("fromSeed rejects a seed that is not a safe integer", () => {
    for (const seed of [0.5, 2 ** 53, Number.NaN]) expect(() => Random.fromSeed(seed)).toThrow(/is no seed/);
  });
});
