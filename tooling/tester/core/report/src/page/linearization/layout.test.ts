import type { OperationRow } from "@gossip-glomers/diagnostics";
import { expect, test } from "vitest";
import { expandGap, layOutLanes, listLines, type Row, selectInitialRows } from "./layout.ts";

function operation(invocation: number, completion: number, fields: Partial<OperationRow> = {}): OperationRow {
  return {
    kind: "linearized",
    position: invocation + 0.5,
    at: 0,
    invocation,
    completion,
    process: 0,
    node: null,
    call: "read()",
    result: "1",
    state: "1",
    hasChangedState: false,
    isWitness: false,
    ...fields,
  };
}

test("bars keep the order of all invocations and completions, and contain their points", () => {
  const rows = [
    operation(1, 3, { process: 1 }),
    operation(0, 6, { position: 1.5 }),
    operation(2, 4, { process: 2 }),
    operation(5, 7, { process: 1, kind: "blocked", position: 6.5 }),
  ];
  const { bars } = layOutLanes(rows);
  const heights: number[] = [];
  for (const { row, top, point, bottom } of bars) {
    heights[row.invocation] = top;
    heights[row.completion ?? 0] = bottom;
    expect(top < point && point < bottom).toBe(true);
  }
  expect(new Set(heights).size).toBe(8);
  expect(heights).toEqual(heights.toSorted((a, b) => a - b));
});

test("of a thousand rows, the witness, the fault after it and the end are shown, and a gap opens in parts", () => {
  const write = operation(200, 201, { isWitness: true, hasChangedState: true });
  const kill: Row = { kind: "fault", position: 601.75, at: 0, role: "killed", sentence: "n0 is killed" };
  const blocked = operation(2000, 2001, { kind: "blocked", isWitness: true });
  const reads = Array.from({ length: 1000 }, (_, number) => operation(2 * number, 2 * number + 1));
  const rows = [...reads.with(100, write), kill, blocked].sort((a, b) => a.position - b.position);
  const lines = listLines(rows, selectInitialRows(rows));
  expect(lines.slice(0, 5).map(({ kind }) => kind)).toEqual(["gap", "linearized", "gap", "fault", "gap"]);
  expect(lines).toHaveLength(14);
  expect(lines.flatMap((line) => (line.kind === "gap" ? line.rows : line))).toEqual(rows);
  const [gap] = lines;
  expect(gap?.kind === "gap" && expandGap(gap)).toEqual(reads.slice(50, 100));
});
