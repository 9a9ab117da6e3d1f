import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DeadlineHeap } from "./deadline-heap.ts";

const step = fc.oneof(
  { arbitrary: fc.nat(9), weight: 6 },
  { arbitrary: fc.constant("pop" as const), weight: 3 },
  { arbitrary: fc.constant("retain" as const), weight: 1 },
);

test("pops items by time and then by sequence, under any mix of push, pop and retain", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
      const heap = new DeadlineHeap<{ at: number; sequence: number }>();
      let model: { at: number; sequence: number }[] = [];
      const popAndCompare = () => {
        model.sort((a, b) => a.at - b.at || a.sequence - b.sequence);
        expect(heap.peek()).toBe(model[0]);
        expect(heap.pop()).toBe(model.shift());
      };
      for (const [sequence, step] of steps.entries()) {
        if (step === "pop") popAndCompare();
        else if (step === "retain") {
          const keep = (item: { sequence: number }) => item.sequence % 3 !== 0;
          heap.retain(keep);
          model = model.filter(keep);
        } else {
          const item = { at: step, sequence };
          heap.push(item);
          model.push(item);
        }
        expect(heap.size).toBe(model.length);
      }
      while (model.length > 0) popAndCompare();
      expect(heap.pop()).toBeUndefined();
    }),
  );
});
