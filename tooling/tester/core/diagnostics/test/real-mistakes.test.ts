/** Minimal reproductions of mistakes that we once explained wrongly. */

import {
  checkCounter,
  checkLinearizableByKey,
  checkListAppend,
  checkSetFull,
} from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "./run-builder.ts";

/**
 * n0 receives a value every 200 ms, and sends its set to n1 after every two values. The last value is never
 * sent.
 */
function gossipInBatches(delayMs: number): RunBuilder {
  const run = new RunBuilder();
  const values: number[] = [];
  for (let message = 101; message <= 113; message++) {
    run.reply(run.wait(200).callBroadcast("n0", message), { type: "broadcast_ok" });
    values.push(message);
    if (message % 2 === 0) run.wait(delayMs).send("n0", "n1", { type: "share", values: [...values] });
  }
  run.wait(2_000);
  for (const [node, messages] of Object.entries({ n0: values, n1: values.slice(0, -1) })) {
    run.reply(
      run.call(node, { type: "read" }),
      { type: "read_ok", messages },
      { type: "ok", value: messages },
    );
  }
  return run;
}

test.each([1, 150])("a value that is left over in a batch was never sent (delay: %i ms)", (delayMs) => {
  expect(gossipInBatches(delayMs).diagnose(checkSetFull)[0]?.story.because).toBe(
    "n0 had value 113, but no node had sent it to n1.",
  );
});

test("a stale read that a cas of the same value confirmed shows that cas", () => {
  const run = new RunBuilder();
  let msgId = 0;
  const askStore = (node: string, request: { readonly type: string }, fields = {}) => {
    run.wait(1).send(node, "seq-kv", { ...request, key: "sum", msg_id: ++msgId });
    run.send("seq-kv", node, { type: `${request.type}_ok`, ...fields, in_reply_to: msgId });
  };
  const cas = (from: number, to: number) => ({ type: "cas", from, to, create_if_not_exists: true });
  for (const sum of [0, 1]) {
    const add = run.callAdd("n1", 1);
    askStore("n1", cas(sum, sum + 1));
    run.reply(add, { type: "add_ok" });
  }
  const read = run.wait(2_000).call("n0", { type: "read" });
  askStore("n0", { type: "read" }, { value: 1 });
  askStore("n0", cas(1, 1));
  run.reply(read, { type: "read_ok", value: 1 }, { type: "ok", value: 1, final: true });

  const story = run.diagnose(checkCounter)[0]?.story;
  expect(story?.because).toContain(
    "n0's cas from 1 to 1 still succeeded. A cas that changes nothing can succeed against stale state",
  );
  expect(story?.steps.map(({ sentence }) => sentence)).toContain('seq-kv sets "sum" from 1 to 1 for n0');
});

test("an acknowledgement with the same numbers is not taken for the forwarded request", () => {
  const run = new RunBuilder();
  const write = (value: number) => {
    const call = run.callRegister("n2", { type: "write", key: 0, value });
    run.send("n2", "n0", { type: "ack", keys: [0], terms: [value] });
    const forward = run.send("n2", "n0", { type: "forward", client: call.client, key: 0, value });
    run.reply(call, { type: "write_ok" }, { type: "ok" }, "n0");
    return forward;
  };
  write(1);
  const forward = write(2);
  run.reply(
    run.callRegister("n1", { type: "read", key: 0 }),
    { type: "read_ok", value: 1 },
    { type: "ok", value: [0, 1] },
  );

  const steps = run.diagnose((history) => checkLinearizableByKey(history))[0]?.story.steps ?? [];
  expect(steps.findLast(({ phrase }) => phrase.id === "step-forwards")?.message).toBe(forward);
});

test.each([
  [false, ["lost-element"]],
  [true, []],
])(
  "a value that a read lacks is lost only if the run reached its end (cut short: %s)",
  (isCutShort, kinds) => {
    const run = new RunBuilder();
    run.reply(run.callBroadcast("n0", 5), { type: "broadcast_ok" });
    run.reply(run.call("n1", { type: "read" }), { type: "read_ok", messages: [] }, { type: "ok", value: [] });
    expect(run.diagnose(checkSetFull, { isCutShort }).map(({ kind }) => kind)).toEqual(kinds);
  },
);

test("a read that comes back as an append is blamed on the node, not on the clients", () => {
  const run = new RunBuilder();
  for (const _ of [1, 2]) {
    const call = run.call("n0", { type: "txn", txn: [["r", 9, null]] }, [[keyword("r"), 9, null]]);
    const outcome = { type: "ok", value: [[keyword("append"), 9, null]] } as const;
    run.reply(call, { type: "txn_ok", txn: [["append", 9, null]] }, outcome);
  }
  const [finding] = run.diagnose((history, options) =>
    checkListAppend(history, { ...options, consistencyModels: ["serializable"] }),
  );
  expect(finding?.story.headline).toBe(
    'n0 replied to the operation ["r", 9, null] with ["append", 9, null].',
  );
  expect(finding?.story.steps.map(({ role }) => role)).toEqual(["request", "answer"]);
});

test("a handler that never replies is not blamed on a busy machine", () => {
  const run = new RunBuilder();
  for (const delta of [1, 2]) {
    const read = run.call("n0", { type: "read" });
    run.reply(run.callAdd("n0", delta), { type: "add_ok" });
    run.timeOut(read);
  }
  run.reply(run.callAdd("n0", 3), { type: "add_ok" });
  const findings = run.diagnose(checkCounter, { latenessMs: 4_000 });
  expect(findings.map(({ story }) => story.headline)).toEqual([
    "No read request got a reply, although every add request did.",
  ]);
});

test("a node that hangs in every handler is not said to lack the handler of one type", () => {
  const run = new RunBuilder();
  run.reply(run.call("n0", { type: "topology" }), { type: "topology_ok" });
  run.reply(run.callBroadcast("n0", 1), { type: "broadcast_ok" });
  run.timeOut(run.call("n0", { type: "read" }), run.call("n0", { type: "read" }), run.callBroadcast("n0", 2));
  expect(run.diagnose(checkSetFull)[0]?.story.headline).toMatch(/^n0 stopped responding/);
});
