import { describe, expect, it } from "vitest";
import { compileFilter, type Searchable } from "./filter.ts";

const ROWS: readonly Searchable[] = [
  { fields: { from: "n1", to: "n10" }, text: 'lost {"type":"gossip","values":[5,15]}' },
  { fields: { from: "n10", to: "n1" }, text: '{"type":"gossip_ok","path":"from:n1 via:n2"}' },
  { fields: { from: "c5", to: "n1" }, text: '{"type":"add","delta":-3,"note":"Key not found (a+b)"}' },
];

describe("a filter", () => {
  it.each([
    ["gossip", [0, 1]],
    ["gossip lost", [0]],
    ["gossip -_ok", [0]],
    ["from:n1", [0]],
    ["-FROM:N1", [1, 2]],
    ["to:n1", [1, 2]],
    ["via:n2", [1]],
    ["constructor:n2", []],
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
    expect(ROWS.flatMap((row, index) => (matches?.(row) ? [index] : []))).toEqual(expected);
  });

  it("is absent if the query is blank", () => {
    expect(compileFilter("  ")).toBeNull();
  });
});
