import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";
import { summarize } from "../../test/run-builder.ts";

const FIRST = { value: 5, offset: 0 };
const SECOND = { value: 6, offset: 1 };

/** n0 acknowledges and returns a record. After a delay, a poll at n1 comes back empty. */
function missAtPeer(delayMs: number): LogRun {
  return new LogRun().send("n0", FIRST).poll("n0", [FIRST]).wait(delayMs).poll("n1", []);
}

test("warns of a node that never returns what another node acknowledged", () => {
  expect(summarize(missAtPeer(10_000).diagnose())).toEqual([
    "warning stale-poll: Polls at n1 never showed value 5 of key 7, which another node acknowledged. " +
      "A poll for it came back empty 10.0 s after n0's acknowledgement. n1 answered the poll without asking " +
      "any node or service. Does its copy of the log lack what other nodes append? Maelstrom does not notice.",
  ]);
});

test("allows time for replication", () => {
  expect(missAtPeer(2_000).diagnose()).toEqual([]);
});

test("accepts a node that catches up, however late", () => {
  expect(missAtPeer(10_000).poll("n1", [FIRST]).diagnose()).toEqual([]);
});

test("accepts a node that returns only a part of the log at a time", () => {
  const run = new LogRun().send("n0", FIRST).send("n0", SECOND);
  run.poll("n0", [FIRST, SECOND]).wait(10_000).poll("n1", [FIRST]);
  expect(run.diagnose()).toEqual([]);
});

test("accepts any lag once a message was lost", () => {
  const run = missAtPeer(10_000);
  const { events } = run.builder;
  const at = events.at(-1)?.at ?? 0;
  const id = events.filter(({ kind }) => kind === "send").length;
  events.push({ kind: "send", at, id, src: "n0", dest: "n1", body: { type: "copy" } });
  events.push({ kind: "drop", at, id, reason: "loss" });
  expect(run.diagnose()).toEqual([]);
});
