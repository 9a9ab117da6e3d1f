import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Clock } from "./clock.ts";

test("without physical time, a node counts through its own residue class", () => {
  const clock = new Clock({ nodeIndex: 1, nodeCount: 3, readPhysicalTime: () => 0 });
  expect([clock.tick(), clock.tick(), clock.tick()]).toEqual([4, 7, 10]);
  clock.observe(20);
  expect(clock.tick()).toBe(22);
});

test("timestamps follow physical time forwards, but not backwards", () => {
  let physicalTime = 3_000;
  const clock = new Clock({ nodeIndex: 0, nodeCount: 3, readPhysicalTime: () => physicalTime });
  expect(clock.tick()).toBe(3_003);
  physicalTime = 0;
  expect(clock.tick()).toBe(3_006);
  physicalTime = 9_000;
  expect(clock.tick()).toBe(9_003);
});

test("timestamps are unique and exceed all that a node has seen, however physical time jumps", async () => {
  const step = fc.record({ sender: fc.nat(2), receiver: fc.nat(2), jumpTo: fc.nat(50) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      let physicalTime = 0;
      const nodes = [0, 1, 2].map((nodeIndex) => ({
        clock: new Clock({ nodeIndex, nodeCount: 3, readPhysicalTime: () => physicalTime }),
        seen: [0],
      }));
      const issued = new Set<number>();
      for (const step of steps) {
        const sender = nodes[step.sender];
        const receiver = nodes[step.receiver];
        if (sender === undefined || receiver === undefined) throw new RangeError("no such node");
        physicalTime = step.jumpTo;
        const timestamp = sender.clock.tick();
        expect(timestamp).toBeGreaterThan(Math.max(...sender.seen));
        issued.add(timestamp);
        sender.seen.push(timestamp);
        receiver.clock.observe(timestamp);
        receiver.seen.push(timestamp);
      }
      expect(issued.size).toBe(steps.length);
    }),
  );
});

test.each([2 ** 53, Number.POSITIVE_INFINITY, Number.NaN])("a physical time of %d is ignored", (time) => {
  const clock = new Clock({ nodeIndex: 1, nodeCount: 3, readPhysicalTime: () => time });
  expect([clock.tick(), clock.tick()]).toEqual([4, 7]);
});

test("timestamps keep rising after the clock has observed one near or beyond 2⁵³", async () => {
  const nearLimit = fc.integer({ min: -50, max: 50 }).map((offset) => 2 ** 53 + offset);
  const observed = fc.oneof(nearLimit, fc.double({ min: 2 ** 53, max: 8.64e18, noNaN: true }));
  await fc.assert(
    fc.property(observed, fc.integer({ min: 1, max: 25 }), fc.nat(), (timestamp, nodeCount, index) => {
      const clock = new Clock({ nodeIndex: index % nodeCount, nodeCount, readPhysicalTime: () => 0 });
      clock.observe(timestamp);
      for (let count = 0; count < 10; count += 1) {
        const { latest } = clock;
        expect(clock.tick()).toBeGreaterThan(latest);
      }
    }),
  );
});
