import { checkSetFull } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { RunBuilder, summarize } from "../run-builder.ts";

/** Maelstrom accepts all of these runs, and the finding that says so is left out. */
function diagnose(run: RunBuilder) {
  return run.diagnose(checkSetFull).filter(({ kind }) => kind !== "verdicts-differ");
}

/** Clients add 0 and 1 at n0, which gossips a list to n1. n1 answers a read, and then a client adds 2. */
function gossipAndRead(gossiped: number[], returned: number[]): readonly string[] {
  const run = new RunBuilder();
  const add = (message: number) => run.reply(run.callBroadcast("n0", message), { type: "broadcast_ok" });
  add(0);
  add(1);
  run.send("n0", "n1", { type: "gossip", values: gossiped });
  const read = run.call("n1", { type: "read" });
  run.reply(read, { type: "read_ok", messages: returned }, { type: "ok", value: returned });
  add(2);
  return summarize(diagnose(run));
}

test("traces invented values to the indexes of a list, and reports them once", () => {
  expect(gossipAndRead([0, 1, 0, 1], [0, 1, 2, 3])).toEqual([
    "error value-nobody-sent: n1's answer to a read has 3, which no client ever gave. " +
      'n0 had sent n1 "gossip" with a list of 4, and the read has every number from 0 to 3. ' +
      "Does a loop store the list's indexes instead of its elements?",
  ]);
});

test.each([
  ["has another length", [0, 1]],
  ["contains those values", [0, 1, 2, 3]],
])("does not blame the indexes of a list that %s", (_, gossiped) => {
  expect(gossipAndRead(gossiped, [0, 1, 2, 3])).toEqual([
    "error value-nobody-sent: n1's answer to a read has 3, which no client ever gave.",
  ]);
});

test("reports an invented value before a duplicate", () => {
  expect(gossipAndRead([0, 1], [0, 0, 1, 9])).toEqual([
    expect.stringMatching(/^error value-nobody-sent/),
    expect.stringMatching(/^warning duplicate-in-read/),
  ]);
});

test.each([
  [[0, 0, 0, 1], true],
  [[0, 1, 0, 1], false],
  [[0, 0, 1], false],
])("blames a list that was created at its full length for %j: %s", (returned, isBlamed) => {
  const [duplicate] = gossipAndRead([0, 1], returned);
  expect(duplicate?.includes("the first half is nothing but 0")).toBe(isBlamed);
});

test("reports padding with nulls once, and shows only the padded read", () => {
  const run = new RunBuilder();
  for (const value of [1, 2]) run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
  run.send("n0", "n1", { type: "gossip", values: [1, 2] });
  const value = [null, null, 1, 2];
  for (const node of ["n1", "n0"]) {
    run.reply(run.call(node, { type: "read" }), { type: "read_ok", messages: value }, { type: "ok", value });
  }
  const findings = diagnose(run);
  expect(summarize(findings)).toEqual([
    expect.stringContaining(
      "In every list from n0 and n1, the first half is nothing but nil. Is the list created",
    ),
  ]);
  expect(findings[0]?.story.steps.map(({ sentence }) => sentence)).toEqual(["n1 answers [nil nil 1 2]"]);
});
