import { expect, test } from "vitest";
import { abbreviateJson } from "./values.ts";

test("a long list keeps as many of its last elements as fit", () => {
  expect(abbreviateJson(Array.from({ length: 20 }, (_, index) => index))).toBe("[…,17,18,19]");
  expect(abbreviateJson([1_000_000_001, 1_000_000_002, 1_000_000_003])).toBe("[…,1000000002,1000000003]");
});

test("an ellipsis stands only where something is left out", () => {
  expect(abbreviateJson(["a".repeat(40)])).toBe(`["${"a".repeat(25)}…`);
  const log = [1_000_001, 1_000_002, 1_000_003];
  expect(abbreviateJson({ log }, undefined, "log")).toBe('{"log":[1000001,1000002,1000003]}');
  expect(abbreviateJson({ log, term: 1 }, undefined, "log")).toBe('{"log":[1000001,1000002,1000003],…}');
});

test("a long list keeps the entries that are sought, and its last", () => {
  const log = Array.from({ length: 20 }, (_, offset) => [offset, 100 + offset]);
  expect(abbreviateJson(log, undefined, undefined, [104])).toBe("[…,[4,104],…,[19,119]]");
  expect(abbreviateJson({ log }, undefined, "log", [100, 101])).toBe('{"log":[[0,100],[1,101],…,[19,119]]}');
  expect(abbreviateJson(log, undefined, undefined, [119, 7000])).toBe(abbreviateJson(log));
});
