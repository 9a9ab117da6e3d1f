/** Each `demo-*.txt` imitates the log of a failing handler on one of Maelstrom's demo libraries. */
import { readFileSync } from "node:fs";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { describeLoggedErrors } from "../logs/logged-errors.ts";
import { describeErrorsInLogs, toLogEvents } from "./node-logs.ts";

function readLog(library: string): readonly string[] {
  return readFileSync(new URL(`../../test/stderr/demo-${library}.txt`, import.meta.url), "utf8").split("\n");
}

test.each([
  ["go", "delta is missing", null],
  ["clojure", "Divide by zero", null],
  ["js", "TypeError: delta is missing", { file: "/app/counter.js", line: 7 }],
  ["js-async", "TypeError: delta is missing", { file: "/app/counter.js", line: 7 }],
  ["python", "KeyError: 'delta'", { file: "/app/counter.py", line: 10 }],
  ["ruby", "key not found: :delta (KeyError)", { file: "/app/counter.rb", line: 12 }],
])("one sentence counts and quotes the errors that the %s library logs", (library, text, frame) => {
  const log = readLog(library);
  const expected = [{ id: "error-logged", params: { nodes: ["n0"], count: 2, text, frame } }];
  expect(describeErrorsInLogs(new Map([["n0", log]]))).toEqual(expected);
  const notes = describeLoggedErrors(runOfEvents(toLogEvents("n0", log, 0)));
  expect(notes.map(({ sentence }) => sentence)).toEqual(expected);
});
