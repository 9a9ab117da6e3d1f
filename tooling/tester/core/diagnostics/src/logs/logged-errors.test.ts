import { readFileSync } from "node:fs";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { plainFinding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { describeLoggedErrors } from "./logged-errors.ts";
import { findLoggedError } from "./stack-trace.ts";

const MISTAKE = ["ReferenceError: peer is not defined", "    at gossip (/app/node.js:18:5)"];
const TIMEOUT = ["Error: timed out", "    at call (/app/node.js:7:9)"];

function describe(run: RunBuilder, signature?: string): readonly string[] {
  const unexplained = plainFinding("untold", "error", { headline: phrase("anomaly-unexplained") });
  const finding = signature === undefined ? unexplained : { ...unexplained, signature };
  return describeLoggedErrors(runOfEvents(run.events), finding).map(({ sentence }) => render(sentence));
}

test("counts an error over all nodes, and puts a mistake in the code before an earlier timeout", () => {
  const run = new RunBuilder();
  run.log("n0", ...TIMEOUT, ...MISTAKE, ...MISTAKE);
  run.log("n1", ...MISTAKE);
  expect(describe(run)).toEqual([
    'n0 and n1 logged 3 errors like "ReferenceError: peer is not defined", from node.js:18.',
    'n0 logged "Error: timed out", from node.js:7.',
  ]);
});

// Each file is the output of a real runtime.
test.each([
  ["python-task", `2 errors like "KeyError: 'value'", from task.py:3`],
  ["python-chain", '2 errors like "ValueError: no value", from chain.py:4'],
  ["python-group", `2 errors like "KeyError: 'value'", from group.py:3`],
  ["ruby-caught", '2 errors like "key not found: :value (KeyError)", from caught.rb:2'],
  ["ruby-cause", '2 errors like "key not found: :value (KeyError)", from cause.rb:2'],
  ["node-uncaught", '"TypeError: no value", from worker.mjs:2'],
  [
    "node-cause",
    `2 errors like "TypeError: Cannot read properties of undefined (reading 'push')", from cause.mjs:2`,
  ],
  [
    "node-assertion",
    '2 errors like "AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:", from assert.mjs:2',
  ],
  ["java-cause", '2 errors like java.lang.NumberFormatException: For input string: "x", from Cause.java:3'],
  ["go-panic", '"panic: runtime error: index out of range [3] with length 0", from panic.go:3'],
  [
    "go-recovered",
    '2 errors like "recovered: runtime error: index out of range [3] with length 0", from recover.go:5',
  ],
  [
    "rust-backtrace",
    '2 errors like called `Result::unwrap()` on an `Err` value: "ParseError: invalid digit found in string", from thread.rs:3',
  ],
])("an exception is one error, with no other part of its trace: %s", (name, error) => {
  const run = new RunBuilder();
  const stderr = readFileSync(new URL(`../../test/stderr/${name}.txt`, import.meta.url), "utf8");
  run.log("n0", "merge error: before", "starting", ...stderr.split("\n"), "send error: after");
  expect(describe(run)).toEqual([
    `n0 logged ${error}.`,
    'n0 logged "merge error: before".',
    'n0 logged "send error: after".',
  ]);
});

test("leaves out the error that the finding states", () => {
  const run = new RunBuilder();
  run.log("n0", ...MISTAKE);
  expect(describe(run, "/app/node.js:18")).toEqual([]);
});

test("counts errors without a stack trace, but not logs of messages", () => {
  const run = new RunBuilder();
  run.log("n0", "12:00:01 callback error: key 3 is missing", "12:00:02 callback error: key 4 is missing");
  run.log("n0", 'Received {"type":"error","text":"Error: busy","in_reply_to":1}', "no errors so far");
  expect(describe(run)).toEqual(['n0 logged 2 errors like "callback error: key 3 is missing".']);
});

test("the backtrace of a runtime that is written in Rust does not hide its error", () => {
  const error = ['error: Module not found "file:///app/lib.ts".', "    at file:///app/index.ts:2:26"];
  const backtrace = [
    "Stack backtrace:",
    "   8: __libc_start_main_impl",
    "             at ./csu/libc-start.c:360:3",
  ];
  expect(findLoggedError([...error, "", ...backtrace])).toEqual(findLoggedError(error));
});

test("errors that differ only in their numbers are counted together", () => {
  const run = new RunBuilder();
  run.log(
    "n0",
    "merge error: [1] is not 0",
    "merge error: [1, 2] is not -1",
    "merge error: [3 4] is not 0.5",
  );
  expect(describe(run)).toEqual(['n0 logged 3 errors like "merge error: [1] is not 0".']);
});

test("a line that repeats a service's error reply is an echo and comes last, unless it was thrown", () => {
  const run = new RunBuilder();
  for (const text of ["current value 0 is not -1", "current value 1 is not 0"]) {
    run.send("lin-kv", "n0", { type: "error", code: 22, text, in_reply_to: 1 });
    run.log("n0", `cas failed: RPCError(PreconditionFailed, "${text}")`);
  }
  run.log("n0", "poll error: current value is unknown");
  run.log("n1", "Error: current value 1 is not 0", "    at add (/app/node.js:7:9)");
  const notes = describeLoggedErrors(runOfEvents(run.events));
  expect(notes.map(({ sentence, isEcho }) => [render(sentence), isEcho])).toEqual([
    ['n1 logged "Error: current value 1 is not 0", from node.js:7.', false],
    ['n0 logged "poll error: current value is unknown".', false],
    [
      'n0 logged 2 error replies from services, like RPCError(PreconditionFailed, "current value 0 is not -1").',
      true,
    ],
  ]);
});

test("a crash whose text ends a sentence gets no second full stop", () => {
  const text = 'Module not found "lib.ts".';
  expect(render(phrase("crashed", { node: "n0", text }))).toBe(`n0 crashed: ${text}`);
});
