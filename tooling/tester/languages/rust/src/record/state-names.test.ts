import { expect, it } from "vitest";
import { findStateNames } from "./state-names.ts";

it.each([
  ["self.seen.lock().unwrap().insert(value);", [".seen"]],
  ["state.acked[peer] += 1;", [".acked"]],
  ["let mut guard = queue.lock().unwrap();", ["queue"]],
  ["} else if self.pending.remove(&id) {", [".pending"]],
  ["let count = self.seen.len();", []],
  ['if self.total == limit { log("a = b"); }', []],
])("finds the state that %s changes", (line, writes) => {
  expect(findStateNames(line).writes).toEqual(writes);
});

it("tells a pattern's new variables from the state that it reads", () => {
  expect(findStateNames("for (key, value) in self.store.iter() {")).toEqual({
    reads: [".store"],
    writes: [],
    declares: ["key", "value"],
  });
});
