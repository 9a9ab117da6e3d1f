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

test("reports invented values once, although a client adds one of them later", () => {
  expect(gossipAndRead([0, 1], [0, 1, 2, 3])).toEqual([
    "error value-nobody-sent: A read on n1 returned value 3, which no client ever sent.",
  ]);
});

test("reports an invented value before a duplicate", () => {
  expect(gossipAndRead([0, 1], [0, 0, 1, 9])).toEqual([
    expect.stringMatching(/^error value-nobody-sent/),
    expect.stringMatching(/^warning duplicate-in-read/),
  ]);
});
