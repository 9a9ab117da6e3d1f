import { describe, expect, it } from "vitest";
import { compileFilter } from "./filter.ts";

const ROWS = [
  'from:n1 to:n10 lost {"type":"gossip","values":[5,15]}',
  'from:n10 to:n1 delivered {"type":"gossip_ok"}',
  'from:c5 to:n1 delivered {"type":"add","delta":-3,"note":"Key not found (a+b)"}',
];

describe("a filter", () => {
  it.each([
    ["gossip", [0, 1]],
    ["gossip lost", [0]],
    ["gossip -_ok", [0]],
    ["from:n1", [0]],
    ["to:n1", [1, 2]],
    ["5", [0]],
    ["1", []],
    ["-3", [2]],
    ['"key NOT found"', [2]],
    ['"found not"', []],
    ['-"not found"', [0, 1]],
    ['"type":"gossip"', [0]],
    ["(a+b", [2]],
    [".*", []],
  ])("%s keeps the rows %j", (query, expected) => {
    const matches = compileFilter(query);
    expect([0, 1, 2].filter((index) => matches?.(ROWS[index] ?? ""))).toEqual(expected);
  });

  it("is absent if the query is blank", () => {
    expect(compileFilter("  ")).toBeNull();
  });
});
