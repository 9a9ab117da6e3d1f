import { expect, it } from "vitest";
import { StateSet } from "./state-set.ts";

it("the order of arrivals matters at one node, but not across nodes", () => {
  const states = new StateSet();
  const reached = (...arrivals: readonly (readonly [node: string, message: string])[]) => {
    const histories = new Map<string, number>();
    for (const [node, message] of arrivals)
      histories.set(node, states.extendHistory(histories.get(node) ?? 0, message));
    return states.add(histories, []);
  };
  expect(reached(["n0", "a"], ["n1", "b"])).toBe(true);
  expect(reached(["n1", "b"], ["n0", "a"])).toBe(false);
  expect(reached(["n0", "a"], ["n0", "b"])).toBe(true);
  expect(reached(["n0", "b"], ["n0", "a"])).toBe(true);
  expect(states.count).toBe(3);
});
