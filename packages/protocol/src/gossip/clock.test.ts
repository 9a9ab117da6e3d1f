import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Clock } from "./clock.ts";

test("without physical time, a node counts through its own residue class", () => {
  const clock = new Clock({ nodeIndex: 1, nodeCount: 3 });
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
