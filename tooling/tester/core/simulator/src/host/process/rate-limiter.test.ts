import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RateLimiter } from "./rate-limiter.ts";

const limit = { linesPerSecond: 100, bytesPerSecond: 10_000 };
const SECOND_NS = 1e9;

test("never throttles a writer that stays within the limit", () => {
  const limiter = new RateLimiter(limit);
  for (let tick = 0; tick < 50; tick++) {
    const now = (tick * SECOND_NS) / 10;
    expect(limiter.record(10, 1000, now)).toBe(now);
  }
  expect(limiter.violation).toBeNull();
});

test.each([
  ["lines", [101, 0], "more than 100 lines in a second"],
  ["bytes", [1, 10_001], "more than 10000 bytes in a second"],
] as const)("throttles until the end of the window after too many %s", (_, [lines, bytes], violation) => {
  const limiter = new RateLimiter(limit);
  expect(limiter.record(lines, bytes, 5)).toBe(5 + SECOND_NS);
  expect(limiter.violation).toBe(violation);
});

test("lowers the limit to a tenth after the first violation", () => {
  const limiter = new RateLimiter(limit);
  limiter.record(101, 0, 0);
  expect(limiter.record(10, 0, SECOND_NS)).toBe(SECOND_NS);
  expect(limiter.record(1, 0, SECOND_NS + 1)).toBe(2 * SECOND_NS);
});

// This invariant bounds memory: a reader that obeys the limiter overshoots by at most one chunk per window.
test("admits at most the limit plus one chunk per window", async () => {
  const chunks = fc.array(fc.record({ lines: fc.nat(60), wait: fc.nat(SECOND_NS / 2) }), { maxLength: 100 });
  await fc.assert(
    fc.property(chunks, (stream) => {
      const limiter = new RateLimiter(limit);
      let now = 0;
      const read: { at: number; lines: number }[] = [];
      for (const { lines, wait } of stream) {
        read.push({ at: now, lines });
        now = Math.max(now + wait, limiter.record(lines, 0, now));
      }
      for (const { at } of read) {
        const within = read.filter((other) => other.at >= at && other.at < at + SECOND_NS);
        // Any interval of one second overlaps at most two windows.
        expect(within.reduce((sum, other) => sum + other.lines, 0)).toBeLessThanOrEqual(2 * (100 + 60));
      }
    }),
  );
});
