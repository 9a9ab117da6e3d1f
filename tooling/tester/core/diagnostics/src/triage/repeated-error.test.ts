import { checkSetFull } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { RunBuilder, summarize } from "../../test/run-builder.ts";

type PrintTrace = (attempt: number) => readonly string[];

function traceback(error: string): readonly string[] {
  return ["Traceback (most recent call last):", '  File "/me/node.py", line 9, in gossip', error];
}

/** A valid run in which n0 logs a stack trace `count` times. */
function logRepeatedly(count: number, printTrace: PrintTrace): RunBuilder {
  const run = new RunBuilder();
  run.reply(run.call("n0", { type: "broadcast", message: 1 }, 1), { type: "broadcast_ok" });
  for (let attempt = 0; attempt < count; attempt++)
    run.wait(100).log("n0", "gossiping", ...printTrace(attempt));
  run.reply(run.call("n0", { type: "read" }), { type: "read_ok", messages: [1] }, { type: "ok", value: [1] });
  return run;
}

test.each<[string, string, PrintTrace]>([
  ["KeyError: 0", "node.py:9", (attempt) => traceback(`KeyError: ${attempt}`)],
  ["TypeError: no peer", "node.js:4", () => ["TypeError: no peer", "    at gossip (/me/node.js:4:7)"]],
  ["no peer", "src/main.rs:7", () => ["thread 'worker' panicked at src/main.rs:7:5:", "no peer"]],
])("a valid run warns of a repeated %j at %s", (error, frame, printTrace) => {
  expect(summarize(logRepeatedly(12, printTrace).diagnose(checkSetFull))).toEqual([
    `warning repeated-error: n0 logged 12 errors like "${error}". The error occurred at ${frame}.`,
  ]);
});

test("rare errors and logged timeouts get no warning", () => {
  expect(logRepeatedly(2, () => traceback("KeyError: 3")).diagnose(checkSetFull)).toEqual([]);
  expect(logRepeatedly(12, () => traceback("TimeoutError: n1")).diagnose(checkSetFull)).toEqual([]);
});

test("an error of which the node finally dies is reported only as the crash", () => {
  const stderr = traceback("KeyError: 3");
  const run = logRepeatedly(12, () => stderr);
  run.fault("n0", { fault: "exited", code: 1, signal: null, stdout: [], stderr });
  expect(run.diagnose(checkSetFull).map(({ kind }) => kind)).toEqual(["exited"]);
});
