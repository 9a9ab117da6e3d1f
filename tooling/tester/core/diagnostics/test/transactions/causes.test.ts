/** Minimal runs for causes that the recorded runs in test/stories do not cover. */
import { keyword } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { TxnRunBuilder } from "./txn-run-builder.ts";

test("a write that a crash erased is shown with the kill and the restart", () => {
  const run = new TxnRunBuilder();
  run.execute("n0", ["w", 7, 1]);
  run.wait(10);
  run.nemesis("kill", new Map([["n0", keyword("killed")]]));
  run.nemesis("start", new Map([["n0", keyword("started")]]));
  run.execute("n0", ["r", 7, null]);

  const [finding] = run.diagnoseUnder("strict-serializable");
  expect(finding?.story.phrases.because.map(({ id }) => id)).toEqual(["killed-in-between"]);
  const roles = finding?.story.steps.map(({ role }) => role);
  expect(roles).toEqual(["request", "answer", "killed", "restarted", "request", "answer"]);
});

test("an intermediate read is not blamed on an overwrite", () => {
  const run = new TxnRunBuilder();
  let msgId = 0;
  function callService(node: string, type: "read" | "write", value: number): void {
    msgId += 1;
    run.send(node, "lin-kv", { type, key: 7, msg_id: msgId, ...(type === "write" && { value }) });
    run.send("lin-kv", node, { type: `${type}_ok`, in_reply_to: msgId, ...(type === "read" && { value }) });
  }
  const writer = run.begin("n0", ["w", 7, 1], ["w", 7, 2]);
  callService("n0", "write", 1);
  callService("n0", "read", 1);
  const reader = run.begin("n1", ["r", 7, 1], ["w", 7, 3]);
  callService("n1", "read", 1);
  callService("n1", "write", 3);
  run.commit(reader, ["r", 7, 1], ["w", 7, 3]);
  callService("n0", "write", 2);
  run.commit(writer, ["w", 7, 1], ["w", 7, 2]);

  const [finding] = run.diagnoseUnder("read-committed");
  expect(finding?.story.phrases.headline.id).toBe("txn-intermediate-read");
  expect(finding?.story.phrases.because.map(({ id }) => id)).not.toContain("overwrote-newer-value");
});
