import { type ExactJson, runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { listChangesBefore, listServiceCalls } from "../evidence/service-calls.ts";
import { render } from "../wording/render.ts";
import { explainForwardedRefusal, explainOverwrite } from "./service-updates.ts";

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
  ["read", `n0's read did not find key "sum" in seq-kv.`],
  ["cas", `n0's cas, without create_if_not_exists, did not find key "sum" in seq-kv.`],
])(
  "a missing key that is passed on to a client is put down to the last call, without advice: %s",
  (type, text) => {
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
    expect(cause?.advice).toBeUndefined();
  },
);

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
