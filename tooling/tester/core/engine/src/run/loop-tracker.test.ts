import { expect, test } from "vitest";
import { LoopTracker } from "./loop-tracker.ts";

/** Passes one request round three nodes, and leaves its last hop in flight. */
function forward(tracker: LoopTracker, fromHop: number, toHop: number): void {
  for (let id = fromHop; id < toHop; id++) {
    tracker.record({ kind: "recv", at: id, id: id - 1 });
    const route = { src: `n${id % 3}`, dest: `n${(id + 1) % 3}` };
    tracker.record({ kind: "send", at: id, id, ...route, body: { type: "token", hops: id } });
  }
}

test.each([
  [3, false],
  [4, true],
  [5_000, true],
  [20_001, true],
])("after %i postponed hops among three nodes, a request is looping: %s", (hops, isLooping) => {
  const tracker = new LoopTracker(3, () => false);
  forward(tracker, 0, hops);
  expect(tracker.catchUp()).toBe(isLooping);
});

test("a single token does not count as two loops after its delivery was dropped from the backlog", () => {
  const tracker = new LoopTracker(3, () => false);
  forward(tracker, 0, 10);
  tracker.catchUp();
  forward(tracker, 10, 20_000);
  expect([tracker.catchUp(), tracker.hasConcurrentLoops]).toEqual([true, false]);
});
