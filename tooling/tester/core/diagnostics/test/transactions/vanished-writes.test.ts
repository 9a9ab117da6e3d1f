import { expect, test } from "vitest";
import { summarize } from "../run-builder.ts";
import { type MicroOp, TxnRunBuilder } from "./txn-run-builder.ts";

const MODEL = "read-committed";

/** The nodes talk to each other, and n0 has confirmed a write of 11 to key 7 and shown it. */
function writeOnN0(): TxnRunBuilder {
  const run = new TxnRunBuilder();
  run.send("n0", "n1", { type: "hello" });
  run.execute("n0", ["w", 7, 11]);
  run.execute("n0", ["r", 7, 11]);
  return run;
}

test("a node that returns null after its own write gets one warning for that write", () => {
  const run = writeOnN0();
  run.execute("n0", ["r", 7, null]);
  run.execute("n0", ["r", 7, null]);
  expect(summarize(run.diagnoseUnder(MODEL))).toEqual([
    "warning vanished-write: Stale read: n0 returned nothing for key 7 after it had acknowledged value 11. " +
      "No later read on n0 returned value 11 either.",
  ]);
});

test("a node that returns the earlier of its own writes gets a warning", () => {
  const run = writeOnN0();
  run.execute("n0", ["w", 7, 12]);
  run.execute("n0", ["r", 7, 11]);
  const [finding] = run.diagnoseUnder(MODEL);
  expect(finding?.kind).toBe("vanished-write");
  expect(finding?.story.because).toContain(
    "n0 itself had acknowledged value 11 before it was asked to write value 12.",
  );
});

test("an older write of another node may win", () => {
  const run = writeOnN0();
  run.execute("n1", ["w", 7, 12]);
  run.execute("n1", ["r", 7, 11]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("another node may lack the write", () => {
  const run = writeOnN0();
  run.execute("n1", ["r", 7, null]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("either of two overlapping writes may win", () => {
  const run = writeOnN0();
  const first = run.begin("n0", ["w", 7, 12]);
  const second = run.begin("n0", ["w", 7, 13]);
  run.commit(first, ["w", 7, 12]);
  run.commit(second, ["w", 7, 13]);
  run.execute("n0", ["r", 7, 12]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("a read may miss a write that it overlaps", () => {
  const run = writeOnN0();
  const read = run.begin("n0", ["r", 8, null]);
  run.execute("n0", ["w", 8, 1]);
  run.commit(read, ["r", 8, null]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("a kill may erase a write", () => {
  const run = writeOnN0();
  run.kill("n0");
  run.start("n0");
  run.execute("n0", ["r", 7, null]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("lww-kv may hide a write from its writer", () => {
  const run = writeOnN0();
  run.send("n0", "lww-kv", { type: "read", key: 7, msg_id: 1 });
  run.execute("n0", ["r", 7, null]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("a follower may lack a write that it forwarded", () => {
  const run = writeOnN0();
  const write: MicroOp = ["w", 8, 1];
  const call = run.begin("n1", ["r", 7, null], write);
  run.send("n1", "n0", { type: "txn", txn: [["r", 7, null], write], msg_id: 1 });
  run.send("n0", "n1", { type: "txn_ok", txn: [["r", 7, 11], write], in_reply_to: 1 });
  run.commit(call, ["r", 7, 11], write);
  run.execute("n1", ["r", 8, null]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});

test("nodes that apply their writes late get no warning, even for a write that is never read again", () => {
  const run = writeOnN0();
  for (const key of [8, 9]) {
    run.execute("n0", ["w", key, 1]);
    run.execute("n0", ["r", key, null]);
  }
  run.execute("n0", ["r", 8, 1]);
  expect(run.diagnoseUnder(MODEL)).toEqual([]);
});
