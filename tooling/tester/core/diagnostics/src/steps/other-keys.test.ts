import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { TxnRunBuilder } from "../../test/transactions/txn-run-builder.ts";
import { expandAroundTopic } from "./whole-run.ts";

/** n1 writes key 7 and replicates it, and then n0 reads from key 5 a value that nobody wrote. */
function drawRun(isFinalPhase: boolean, { losesWrite = false } = {}) {
  const builder = new TxnRunBuilder();
  builder.execute("n1", ["w", 5, 50]);
  const write = builder.begin("n1", ["w", 7, 70]);
  const copy = builder.send("n1", "n0", { type: "copy", msg_id: 1, writes: [[7, 70]] });
  const ack = builder.send("n0", "n1", { type: "copy_ok", in_reply_to: 1 });
  builder.commit(write, ["w", 7, 70]);
  const batch = builder.send("n1", "n0", { type: "batch", writes: { 5: 50, 7: 70 } });
  const opaque = builder.send("n1", "n0", { type: "blob", data: "AAEC" });
  const lost = builder.sendInFlight("n1", "n2", { type: "copy", writes: [[7, 70]] });
  builder.drop(lost);
  if (losesWrite) builder.execute("n1", ["r", 5, null]);
  builder.execute("n0", ["r", 5, 99]);

  const [finding = expect.unreachable()] = builder.diagnoseUnder("read-committed");
  const markPhase = (event: TraceEvent): TraceEvent =>
    event.kind === "op" && isFinalPhase ? { ...event, op: { ...event.op, final: true } } : event;
  const steps = expandAroundTopic(runOfEvents(builder.events.map(markPhase)), finding)?.story.steps ?? [];
  return Object.entries({ write: write.request, copy, ack, batch, opaque, lost })
    .filter(([, id]) => steps.some(({ message }) => message === id))
    .map(([name]) => name);
}

test("the final phase's write to another key is omitted, with the messages that replicate only it", () => {
  expect(drawRun(true)).toEqual(["batch", "opaque", "lost"]);
});

test("a write to another key stays if the shrinker could not remove it", () => {
  expect(drawRun(false)).toEqual(["write", "copy", "ack", "batch", "opaque", "lost"]);
});

test("nothing is omitted if a node has lost a write, which any message may have erased", () => {
  expect(drawRun(true, { losesWrite: true })).toEqual(["write", "copy", "ack", "batch", "opaque", "lost"]);
});
