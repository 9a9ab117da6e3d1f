import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createIdGenerator } from "./id-generator.ts";

/** Returns a `random` whose first two draws make up the given incarnation. */
function stubRandom(incarnation: bigint): () => number {
  const words = [Number(incarnation >> 32n), Number(incarnation & 0xffffffffn)];
  return () => (words.shift() ?? 0) / 2 ** 32;
}

const uint64 = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });

test("IDs are unique for any node IDs, unless a node draws the same incarnation twice", async () => {
  const nodeProcess = fc.record({ nodeId: fc.string(), incarnation: uint64, count: fc.nat({ max: 50 }) });
  const distinctProcesses = fc.uniqueArray(nodeProcess, {
    selector: ({ nodeId, incarnation }) => `${incarnation} ${nodeId}`,
    maxLength: 20,
  });
  await fc.assert(
    fc.property(distinctProcesses, (processes) => {
      const ids = processes.flatMap(({ nodeId, incarnation, count }) => {
        const nextId = createIdGenerator(nodeId, stubRandom(incarnation));
        return Array.from({ length: count }, nextId);
      });
      expect(new Set(ids).size).toBe(ids.length);
    }),
  );
});

test("two nodes with the same incarnation generate different IDs", () => {
  const first = createIdGenerator("a", stubRandom(7n));
  const second = createIdGenerator("a-0", stubRandom(7n));
  expect(first()).not.toBe(second());
});

test("a restarted node counts from 0 again, under a new incarnation", () => {
  const before = createIdGenerator("n1", stubRandom(1n));
  const after = createIdGenerator("n1", stubRandom(2n));
  expect([before(), before()]).toEqual(["n1-0000000000000001-0", "n1-0000000000000001-1"]);
  expect(after()).toBe("n1-0000000000000002-0");
});

test("an ID contains all 64 bits of the incarnation", async () => {
  await fc.assert(
    fc.property(uint64, (incarnation) => {
      const nextId = createIdGenerator("n0", stubRandom(incarnation));
      const [, hex] = nextId().split("-");
      expect(BigInt(`0x${hex}`)).toBe(incarnation);
    }),
  );
});

test("the sequence number does not wrap around, at 16 bits or at three digits", () => {
  const nextId = createIdGenerator("n0", stubRandom(1n));
  const count = 2 ** 17;
  expect(new Set(Array.from({ length: count }, nextId)).size).toBe(count);
});
