import { Random } from "@gossip-glomers/simulator";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Access, createKeyPool, drawAccess, drawExponentialIndex } from "./key-pool.ts";

describe("the exponential choice", () => {
  test.each([1, 2, 3, 10])("among %i indices, each is drawn twice as often as the previous one", (count) => {
    const random = Random.fromSeed(count);
    const draws = 40_000;
    const times = Array.from({ length: count }, () => 0);
    for (let i = 0; i < draws; i++) {
      const index = drawExponentialIndex(count, random);
      times[index] = (times[index] ?? 0) + 1;
    }
    for (const [index, observed] of times.entries()) {
      const probability = 2 ** index / (2 ** count - 1);
      // Five standard deviations of a binomial count.
      const tolerance = 5 * Math.sqrt(draws * probability * (1 - probability));
      expect(Math.abs(observed - draws * probability)).toBeLessThanOrEqual(tolerance);
    }
  });

  test("stays in range, even for more indices than a float has bits", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5000 }), fc.integer({ min: 0 }), (count, seed) => {
        const index = drawExponentialIndex(count, Random.fromSeed(seed));
        expect(Number.isInteger(index) && index >= 0 && index < count).toBe(true);
      }),
    );
  });
});

describe("the key pool", () => {
  function draw(seed: number, keys: number, maxWritesPerKey: number, count: number) {
    const random = Random.fromSeed(seed);
    const accesses: Access[] = [];
    let pool = createKeyPool(keys);
    for (let i = 0; i < count; i++) {
      const drawn = drawAccess(pool, maxWritesPerKey, random);
      accesses.push(drawn.access);
      pool = drawn.pool;
    }
    return { accesses, pool };
  }

  const setting = [
    fc.integer({ min: 0 }),
    fc.integer({ min: 1, max: 12 }),
    fc.integer({ min: 1, max: 20 }),
    fc.integer({ min: 0, max: 600 }),
  ] as const;

  test("a key's writes are 1, 2, … up to the limit, each once and in order", async () => {
    await fc.assert(
      fc.property(...setting, (seed, keys, maxWritesPerKey, count) => {
        const written = new Map<number, number[]>();
        for (const { key, value } of draw(seed, keys, maxWritesPerKey, count).accesses) {
          if (value !== null) written.set(key, [...(written.get(key) ?? []), value]);
        }
        for (const values of written.values()) {
          expect(values).toEqual(values.map((_, i) => i + 1));
          expect(values.length).toBeLessThanOrEqual(maxWritesPerKey);
        }
      }),
    );
  });

  test("keeps its size and has distinct keys, and replaces only exhausted ones", async () => {
    await fc.assert(
      fc.property(...setting, (seed, keys, maxWritesPerKey, count) => {
        const { pool, accesses } = draw(seed, keys, maxWritesPerKey, count);
        const live = pool.map(({ key }) => key);
        expect(new Set(live).size).toBe(keys);
        // Keys are numbered consecutively. Every key that has left the pool must have reached
        // `maxWritesPerKey`.
        const newest = Math.max(...live);
        for (let key = 0; key <= newest; key++) {
          const writes = accesses.filter((access) => access.key === key && access.value !== null).length;
          if (!live.includes(key)) expect(writes).toBe(maxWritesPerKey);
        }
      }),
    );
  });

  test("a used-up key may still be read until a write replaces it", () => {
    const { accesses } = draw(3, 1, 2, 40);
    const text = accesses
      .map(({ key, value }) => (value === null ? `r${key}` : `w${key}=${value}`))
      .join(" ");
    expect(text).toMatch(/^(r0 )*w0=1 (r0 )*w0=2 (r0 )*(r1 )*w1=1 /);
  });

  test("reads and writes are equally likely", () => {
    const { accesses } = draw(5, 10, 16, 20_000);
    const writes = accesses.filter(({ value }) => value !== null).length;
    // Writes are slightly rarer, by about one in 32, because a write to an exhausted key is redrawn.
    expect(writes / accesses.length).toBeGreaterThan(0.47);
    expect(writes / accesses.length).toBeLessThan(0.51);
  });
});
