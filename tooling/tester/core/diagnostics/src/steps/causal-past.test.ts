import { keyword, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { walkCausalPast } from "./causal-past.ts";
import { listWitnessSteps } from "./witness-steps.ts";

test("a write is followed to the message that has its value under its key", () => {
  const builder = new RunBuilder();
  function write(key: number, value: number): void {
    const txn = [["w", key, value]];
    builder.reply(builder.call("n0", { type: "txn", txn }, [[keyword("w"), key, value]]), {
      type: "txn_ok",
      txn,
    });
  }
  write(6, 1);
  write(9, 11);
  write(11, 1);
  builder.send("n0", "n1", { type: "sync", writes: { 6: 1, 9: 11 } });
  const carrier = builder.send("n0", "n1", { type: "sync", writes: { 11: 1 } });
  const txn = [["r", 11, null]];
  builder.reply(builder.call("n1", { type: "txn", txn }, [[keyword("r"), 11, null]]), {
    type: "txn_ok",
    txn,
  });

  const run = runOfEvents(builder.events);
  const writeAndRead = run.history.filter(({ type }) => type === "ok").slice(-2);
  const operations = writeAndRead.map((operation, index) => ({ operation, reply: { isWrong: index === 1 } }));
  const past = walkCausalPast(run, listWitnessSteps(run, { operations }), { key: "11" });
  expect([...past].map(({ id }) => id)).toEqual([carrier]);
});
