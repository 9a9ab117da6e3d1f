import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Element, findLoops, listBlocks } from "./find-loops.ts";

const graphs = fc
  .integer({ min: 1, max: 12 })
  .chain((size) =>
    fc.array(fc.array(fc.nat(size - 1), { maxLength: 2 }), { minLength: size, maxLength: size }),
  );

function listLoops(elements: readonly Element[]): number[][] {
  return elements.flatMap((element) =>
    typeof element === "number" ? [] : [listBlocks(element), ...listLoops(element)],
  );
}

test("every edge goes forward, or to the head of a loop that contains its source", async () => {
  await fc.assert(
    fc.property(graphs, (successors) => {
      const elements = findLoops(successors);
      const order = listBlocks(elements);
      expect(order.toSorted((a, b) => a - b)).toEqual([...successors.keys()]);
      const loops = listLoops(elements);
      for (const [source, targets] of successors.entries()) {
        for (const target of targets) {
          const isForward = order.indexOf(source) < order.indexOf(target);
          expect(isForward || loops.some((loop) => loop[0] === target && loop.includes(source))).toBe(true);
        }
      }
    }),
  );
});

test("a jump back to an earlier block is no loop unless it closes a cycle", () => {
  expect(findLoops([[2], [], [1]])).toEqual([0, 2, 1]);
  expect(findLoops([[1], [2], [2, 1, 3], []])).toEqual([0, [1, [2]], 3]);
});
