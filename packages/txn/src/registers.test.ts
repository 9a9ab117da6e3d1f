import type { Json } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { Registers, type WriteSet } from "./registers.ts";

function read(registers: Registers, key: Json): unknown {
  return registers.execute([["r", key, null]]).results[0]?.[2];
}

test("the greater timestamp wins, and the superseded write can be compacted", () => {
  const registers = new Registers();
  registers.apply([[1, "new"]], 9, "n0");
  registers.apply([[1, "old"]], 4, "n1");
  expect(read(registers, 1)).toBe("new");
  expect(registers.isNeeded([[1, "new"]], 9, "n0")).toBe(true);
  expect(registers.isNeeded([[1, "old"]], 4, "n1")).toBe(false);
});

test("a node's own later write makes its earlier one obsolete", () => {
  const registers = new Registers();
  registers.apply([[1, "old"]], 4, "n0");
  registers.apply([[1, "new"]], 9, "n0");
  expect(registers.isNeeded([[1, "old"]], 4, "n0")).toBe(false);
});

test("a transaction loses its overwritten writes, and is needed until the last one is overwritten", () => {
  const registers = new Registers();
  const writeSet: WriteSet = [
    [1, "old"],
    [2, "old"],
  ];
  registers.apply(writeSet, 4, "n0");
  registers.apply([[1, "new"]], 5, "n1");
  expect(registers.isNeeded(writeSet, 4, "n0")).toBe(true);
  expect(registers.trim(writeSet, 4, "n0")).toEqual([[2, "old"]]);
  registers.apply([[2, "new"]], 6, "n1");
  expect(registers.isNeeded(writeSet, 4, "n0")).toBe(false);
});

test.each([
  ["a", "b"],
  ["b", "a"],
])("equal timestamps are ordered by writer, when %s arrives before %s", (first, second) => {
  const registers = new Registers();
  registers.apply([[1, first]], 9, first);
  registers.apply([[1, second]], 9, second);
  expect(read(registers, 1)).toBe("b");
  expect(registers.isNeeded([[1, "a"]], 9, "a")).toBe(false);
});

test("keys that differ only in their type, their nesting or their last character are different registers", () => {
  const long = "x".repeat(2_000);
  const keys: Json[] = [
    1,
    "1",
    [1],
    [[1]],
    { a: { b: 1 } },
    { a: { b: 2 } },
    1.5,
    2 ** 32 + 1,
    `${long}a`,
    `${long}b`,
  ];
  const registers = new Registers();
  const { writeSet } = registers.execute(keys.map((key, index) => ["w", key, index]));
  registers.apply(writeSet, 4, "n0");
  expect(keys.map((key) => read(registers, key))).toEqual([...keys.keys()]);
});
