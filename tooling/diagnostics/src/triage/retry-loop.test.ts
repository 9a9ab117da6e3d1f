import { checkCounter } from "@gossip-glomers/checkers";
import type { ExactRecord } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { rulesOutBusyMachine } from "./busy-machine.ts";

type Exchange = readonly [request: ExactRecord, reply: ExactRecord];

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

const WRITE: Exchange = [{ type: "write", value: 14 }, { type: "write_ok" }];
const READ: Exchange = [{ type: "read" }, { type: "read_ok", value: 14 }];
const FAILED_READ: Exchange = [{ type: "read" }, { type: "error", code: KEY_DOES_NOT_EXIST }];
const FAILED_CAS: Exchange = [
  { type: "cas", from: 1, to: 5 },
  { type: "error", code: PRECONDITION_FAILED },
];

function repeat(...exchanges: readonly Exchange[]): readonly Exchange[] {
  return Array.from({ length: 12 }, () => exchanges).flat();
}

/** n0 makes these calls to seq-kv for an add, which it never answers. */
function explainAdd(exchanges: readonly Exchange[]) {
  const run = new RunBuilder();
  const add = run.callAdd("n0", 4);
  for (const [msgId, [request, reply]] of exchanges.entries()) {
    run.wait(10).send("n0", "seq-kv", { ...request, key: "sum", msg_id: msgId });
    run.send("seq-kv", "n0", { ...reply, in_reply_to: msgId });
  }
  run.timeOut(add);
  const [finding] = run.diagnose(checkCounter);
  if (finding === undefined) throw new Error("an unanswered add must have a finding");
  return finding;
}

test("a cas that is retried without a read is shown beside the value that it missed", () => {
  const finding = explainAdd([WRITE, ...repeat(FAILED_CAS)]);
  expect(finding.summary).toBe(
    'n0 never answered an add request by c0. seq-kv refused 12 cas of n0 on "sum" in a row, with no read between them. ' +
      "The last expected 1, but the value was 14. Does each retry start from the current value?",
  );
  expect(rulesOutBusyMachine(finding)).toBe(true);
});

test("a cas that follows a fresh read each time is not called a loop, and its traffic is to services", () => {
  const finding = explainAdd([WRITE, ...repeat(READ, FAILED_CAS)]);
  // One write, and twelve rounds of a read and a cas.
  expect(finding.story.because).toMatch(/ unanswered for 5.0 s\. n0 still sent 25 messages to services\.$/);
  expect(rulesOutBusyMachine(finding)).toBe(false);
});

const WAITED = 'Meanwhile n0 asked seq-kv for "sum" 12 times in a row, and it did not exist.';

test("waiting for a key that no node wrote says so", () => {
  expect(explainAdd(repeat(FAILED_READ)).story.because).toContain(`${WAITED} No node had written it.`);
});

test("waiting for a key that was written does not say that it was not", () => {
  expect(explainAdd([WRITE, ...repeat(FAILED_READ)]).story.because).toBe(WAITED);
});

/** n0 never answers an add. It answers twelve reads, and looks for a missing key during or after each. */
function explainAddAmongReads(lookup: "during" | "after"): string | undefined {
  const run = new RunBuilder();
  const [request, reply] = FAILED_READ;
  const lookUpKey = (msgId: number) => {
    run.send("n0", "seq-kv", { ...request, key: "sum", msg_id: msgId });
    run.send("seq-kv", "n0", { ...reply, in_reply_to: msgId });
  };
  const add = run.callAdd("n0", 4);
  for (let msgId = 0; msgId < 12; msgId++) {
    const read = run.wait(10).call("n0", { type: "read" });
    if (lookup === "during") lookUpKey(msgId);
    run.reply(read, { type: "read_ok", value: 0 }, { type: "ok", value: 0 });
    if (lookup === "after") lookUpKey(msgId);
  }
  run.timeOut(add);
  return run.diagnose(checkCounter).find(({ kind }) => kind === "unanswered")?.story.because;
}

test("handlers that each read a missing key once are not called a loop", () => {
  expect(explainAddAmongReads("during")).not.toContain(WAITED);
});

test("a loop is found although the node serves other requests meanwhile", () => {
  expect(explainAddAmongReads("after")).toContain(WAITED);
});
