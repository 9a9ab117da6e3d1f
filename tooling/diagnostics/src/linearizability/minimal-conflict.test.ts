/** Compares the search for conflicts with the checker's search, which is a different algorithm. */
import { type RegisterOp, searchLinearization } from "@gossip-glomers/checkers";
import { randomFrom } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { findMinimalConflict, findUnreachablePair } from "./minimal-conflict.ts";

/** Returns reads, writes and cas operations that overlap at random and find random values. */
function generateOps(seed: number): readonly RegisterOp[] {
  const random = randomFrom(seed);
  const drawValue = () => Math.floor(random() * 3);
  return Array.from({ length: 8 }, (_, index): RegisterOp => {
    const invokedAt = 2 * index + random();
    const completedAt = invokedAt + 1 + random() * 6;
    const found = drawValue();
    const written = drawValue();
    const isRead = random() < 0.4 || written === found;
    if (isRead) return { expected: found, written: undefined, invokedAt, completedAt };
    return { expected: random() < 0.5 ? undefined : found, written, invokedAt, completedAt };
  });
}

/** Whether `conflict` is linearizable together with some subset of `suppliers`, taken as blind writes. */
function isLinearizableWithAny(conflict: readonly RegisterOp[], suppliers: readonly RegisterOp[]): boolean {
  for (let subset = 0; subset < 2 ** suppliers.length; subset++) {
    const chosen = suppliers.filter((_, index) => (subset >> index) % 2 === 1);
    const writes = chosen.map((supplier) => ({ ...supplier, expected: undefined }));
    if (searchLinearization([...conflict, ...writes], { configurations: 100_000 }).valid === true)
      return true;
  }
  return false;
}

test("a conflict has no linearization, whichever other writes took effect", () => {
  let conflictCount = 0;
  for (let seed = 0; seed < 100; seed++) {
    const ops = generateOps(seed);
    const blocked = ops.at(-1);
    const conflict = blocked === undefined ? null : findMinimalConflict(ops, blocked);
    if (conflict === null) continue;
    conflictCount++;

    // A cas from a value that nobody wrote cannot have succeeded.
    const canSucceed = ({ expected }: RegisterOp) =>
      expected === undefined || ops.some(({ written }) => written === expected);
    const suppliers = ops.filter(
      (op) => op.written !== undefined && !conflict.includes(op) && canSucceed(op),
    );
    expect(isLinearizableWithAny(conflict, suppliers), `seed ${seed}`).toBe(false);
  }
  expect(conflictCount).toBeGreaterThan(10);
});

test("an unreachable pair has no linearization, whichever other operations took effect", () => {
  let pairCount = 0;
  for (let seed = 0; seed < 200; seed++) {
    const ops = generateOps(seed);
    const blocked = ops.at(-1);
    const [partner] = (blocked && findUnreachablePair(ops, blocked)) ?? [];
    if (blocked === undefined || partner === undefined) continue;
    pairCount++;

    // The partner counts as a write, so that it needs no supplier itself.
    const start = { ...partner, expected: undefined, written: partner.written ?? partner.expected };
    const others = ops.filter((op) => op !== partner && op !== blocked);
    for (let subset = 0; subset < 2 ** others.length; subset++) {
      const chosen = others.filter((_, index) => (subset >> index) % 2 === 1);
      const { valid } = searchLinearization([start, ...chosen, blocked], { configurations: 100_000 });
      expect(valid, `seed ${seed}`).toBe(false);
    }
  }
  expect(pairCount).toBeGreaterThan(10);
});
