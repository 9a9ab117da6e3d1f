import { expect, test } from "vitest";
import { parseTestArguments } from "../options/command-line.ts";
import { traceHeader } from "../options/write-options.ts";
import { rowsLike } from "./rows.ts";

const OFFICIAL = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --bin node";

const headerOf = (line: string) => traceHeader(parseTestArguments(line.split(" ")), 1);

test.each([
  ["", ["3d", "3e"]],
  [" --maelstrom-compat --key-count 3", ["3d", "3e"]],
  [" --loss 0.1", []],
])("the official options of 3d and 3e%s match %j", (more, rows) => {
  expect(rowsLike(headerOf(OFFICIAL + more)).map(({ id }) => id)).toEqual(rows);
});

test("a run that does not record its options is not an official one", () => {
  expect(rowsLike({ ...headerOf(OFFICIAL), options: {} })).toEqual([]);
});

test("a run that was stored before an option existed is still an official one", () => {
  const header = headerOf(OFFICIAL);
  const { reorder: _, ...options } = header.options;
  expect(rowsLike({ ...header, options }).map(({ id }) => id)).toEqual(["3d", "3e"]);
});
