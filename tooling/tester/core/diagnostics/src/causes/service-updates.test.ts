import { bodyField, type ExactJson, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { listChangesBefore, listServiceCalls } from "../evidence/service-calls.ts";
import { render } from "../wording/render.ts";
import { explainForwardedRefusal, explainLostUpdate, explainOverwrite } from "./service-updates.ts";

test.each<{ stored: ExactJson; next: ExactJson }>([
  { stored: 3, next: 1 },
  { stored: { n0: 3 }, next: { n0: 1 } },
])("a node that read its own $stored and overwrote it gets no advice on racing", ({ stored, next }) => {
  const run = new RunBuilder();
  run.send("n0", "lin-kv", { type: "write", key: "sum", value: stored, msg_id: 1 });
  run.send("lin-kv", "n0", { type: "write_ok", in_reply_to: 1 });
  run.send("n0", "lin-kv", { type: "read", key: "sum", msg_id: 2 });
  run.send("lin-kv", "n0", { type: "read_ok", value: structuredClone(stored), in_reply_to: 2 });
  run.send("n0", "lin-kv", { type: "write", key: "sum", value: next, msg_id: 3 });
  run.send("lin-kv", "n0", { type: "write_ok", in_reply_to: 3 });
  const overwrite = listServiceCalls(runOfEvents(run.events)).at(-1);
  const cause = overwrite && explainOverwrite(overwrite);
  expect(cause?.facts).toMatchObject([{ id: "overwrote-value" }]);
  expect(cause?.advice).toBeUndefined();
});

test.each([
  ["read", `n0's read did not find key "sum" in seq-kv.`, { id: "advice-default-for-missing-key" }],
  ["cas", `n0's cas, without create_if_not_exists, did not find key "sum" in seq-kv.`, undefined],
])("a missing key that is passed on to a client is put down to the last call: %s", (type, text, advice) => {
  const builder = new RunBuilder();
  const error = { type: "error", code: 20, text: "key does not exist" };
  const add = builder.call("n0", { type: "add", delta: 1 });
  for (const [index, each] of ["read", type].entries()) {
    builder.send("n0", "seq-kv", { type: each, key: "sum", msg_id: index });
    builder.send("seq-kv", "n0", { ...error, in_reply_to: index });
  }
  const replyId = builder.sendReply(add, error);
  const run = runOfEvents(builder.events);
  const request = run.messages.get(add.request);
  const reply = run.messages.get(replyId);
  const cause = request && reply && explainForwardedRefusal(run, request, reply);
  expect(render(cause?.facts ?? [])).toBe(text);
  expect(cause?.advice).toEqual(advice && expect.objectContaining(advice));
});

test("a cas that succeeds against an old state of seq-kv is neither a change nor the value held", () => {
  const run = new RunBuilder();
  const calls = [
    { type: "cas", from: 0, to: 1 },
    { type: "cas", from: 1, to: 2 },
    { type: "cas", from: 1, to: 1 },
    { type: "cas", from: 2, to: 3 },
  ];
  for (const [index, call] of calls.entries()) {
    run.send(`n${index}`, "seq-kv", { ...call, key: "sum", msg_id: 1 });
    run.send("seq-kv", `n${index}`, { type: "cas_ok", in_reply_to: 1 });
  }
  const last = listServiceCalls(runOfEvents(run.events)).at(-1);
  expect(last?.previousUpdate?.value).toBe(2);
  expect(last && listChangesBefore(last).map(({ value }) => value)).toEqual([2, 1]);
});

describe("a lost update during a send to key 1", () => {
  /** Plays the steps at n0, and returns the key of the write that is blamed. n1 updates each key after n0's read. */
  function findBlamedKey(
    beforeSend: readonly string[],
    duringSend: readonly string[],
  ): ExactJson | undefined {
    const builder = new RunBuilder();
    function callService(node: string, type: string, key: string): void {
      const msgId = builder.events.length;
      builder.send(node, "lin-kv", { type, key, msg_id: msgId, ...(type === "write" && { value: msgId }) });
      builder.send("lin-kv", node, {
        type: `${type}_ok`,
        in_reply_to: msgId,
        ...(type === "read" && { value: 0 }),
      });
    }
    function play(step: string): void {
      const [type = "", key] = step.split(" ");
      if (key === undefined) builder.call("n0", { type });
      else callService("n0", type, key);
      if (type === "read" && key !== undefined) callService("n1", "write", key);
    }
    beforeSend.forEach(play);
    const send = builder.call("n0", { type: "send", key: "1", msg: 5 });
    duringSend.forEach(play);
    builder.reply(send, { type: "send_ok", offset: 0 });
    const run = runOfEvents(builder.events);
    const write = explainLostUpdate(run, run.history.slice(-1), "1")?.cited?.at(-1);
    return write && bodyField(write, "key");
  }

  test("is not blamed on a concurrent request's write to a similar key", () => {
    const commit = ["commit_offsets", "write commit/1"];
    expect(findBlamedKey(["read commit/1"], ["read log/1", ...commit, "write log/1"])).toBe("log/1");
    expect(findBlamedKey(["read commit/1"], commit)).toBeUndefined();
  });

  test("is found if the node has cached an earlier read", () => {
    expect(findBlamedKey(["read log/1"], ["write log/1"])).toBe("log/1");
  });

  test("gets no cause if writes to two keys fit equally well", () => {
    const steps = ["commit_offsets", "read commit/1", "read log/1", "write commit/1", "write log/1"];
    expect(findBlamedKey([], steps)).toBeUndefined();
  });
});
