import { runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainMissingReplies } from "./no-reply.ts";

const MISSING = { type: "error", code: 20 };
const REFUSED = { type: "error", code: 22 };
const READ = { type: "read", key: "sum" };
const CAS = { type: "cas", key: "sum", from: 0, to: 1 };

/** n0 serves an add, and then gets one that it never answers. `work` is what it does meanwhile. */
function explainAdd(work: (run: RunBuilder, call: typeof callService) => void) {
  const run = new RunBuilder();
  run.reply(run.callAdd("n0", 1), { type: "add_ok" });
  const add = run.wait(100).callAdd("n0", 2);
  work(run, callService);
  run.timeOut(add);
  const findings = explainMissingReplies(runOfEvents(run.events));
  expect(verifyFactsOf(findings, run.events)).toEqual([]);
  const { because = "", steps = [] } = findings[0]?.story ?? {};
  return { because, steps, marked: steps.find(({ precedesSilence }) => precedesSilence)?.message };
}

/** Returns the id of the reply. */
function callService(run: RunBuilder, body: { type: string }, reply: { type: string }): number {
  const msgId = run.events.length;
  run.send("n0", "seq-kv", { ...body, msg_id: msgId });
  return run.send("seq-kv", "n0", { ...reply, in_reply_to: msgId });
}

describe("the story of an unanswered request", () => {
  test("marks the last reply that the node got for it", () => {
    let refusal = 0;
    const { because, marked } = explainAdd((run, call) => {
      call(run, READ, MISSING);
      refusal = call(run, CAS, REFUSED);
    });
    expect(because).toBe(
      `seq-kv returned an error for n0's "cas", and n0 sent nothing more for that add request.`,
    );
    expect(marked).toBe(refusal);
  });

  test("says if no reply of that service ever had an effect", () => {
    const { because } = explainAdd((run, call) => {
      call(run, READ, MISSING);
      run.wait(500).callAdd("n0", 3);
      call(run, READ, MISSING);
    });
    expect(because).toMatch(
      /nothing more for that add request\. The same happened after all 2 replies from seq-kv\.$/,
    );
  });

  test("does not say 'nothing more' if a later call may be for it", () => {
    const { because } = explainAdd((run, call) => {
      call(run, READ, MISSING);
      run.callAdd("n0", 3);
      run.send("n0", "seq-kv", { ...CAS, msg_id: 900 });
      call(run, READ, MISSING);
    });
    expect(because).toMatch(
      /^seq-kv returned an error for n0's "read", and n0 sent nothing before its next input\./,
    );
  });

  test("marks a call that a peer ignored", () => {
    let forward = 0;
    const { because, marked } = explainAdd((run) => {
      forward = run.send("n0", "n1", { type: "forward", msg_id: 1 });
    });
    expect(because).toBe('n0 had sent "forward" to n1, which did not reply in time.');
    expect(marked).toBe(forward);
  });

  test.each([20, 200])("has one round of a loop that pauses for %d ms", (pauseMs) => {
    const refusals: number[] = [];
    const { because, steps, marked } = explainAdd((run, call) => {
      for (let elapsed = 0; elapsed < 5_000; elapsed += pauseMs) {
        call(run, READ, MISSING);
        refusals.push(call(run, CAS, REFUSED));
        run.wait(pauseMs);
      }
    });
    expect(because).toMatch(`n0 kept sending its "cas" to seq-kv: ${refusals.length} times, until`);
    expect(because).toMatch(/Every reply was error 22\.$/);
    expect(steps.map(({ role }) => role)).toEqual(["request", "told", "told", "told", "told", "silence"]);
    expect(marked).toBe(refusals[0]);
  });

  test("does not take the calls of other requests for a loop", () => {
    const { because } = explainAdd((run, call) => {
      call(run, CAS, REFUSED);
      for (let round = 0; round < 20; round++) {
        const other = run.wait(200).callAdd("n0", 1);
        call(run, CAS, { type: "cas_ok" });
        run.reply(other, { type: "add_ok" });
      }
    });
    expect(because).toBe(
      `seq-kv returned an error for n0's "cas", and n0 sent nothing more for that add request.`,
    );
  });

  test("does not count the calls of other handlers as retries", () => {
    const { because } = explainAdd((run, call) => {
      for (let round = 0; round < 20; round++) {
        call(run, CAS, REFUSED);
        const other = run.wait(100).callAdd("n0", 1);
        call(run, CAS, { type: "cas_ok" });
        run.reply(other, { type: "add_ok" });
        run.wait(100);
      }
    });
    expect(because).toMatch(/: 20 times, until .* Every reply was error 22\.$/);
  });

  test("does not take the first calls of queued requests for a loop", () => {
    const { because } = explainAdd((run, call) => {
      call(run, READ, MISSING);
      for (let index = 0; index < 4; index++) run.wait(10).callAdd("n0", 1);
      for (let index = 0; index < 4; index++) call(run.wait(1000), READ, MISSING);
    });
    expect(because).not.toContain("kept sending");
  });

  test("says so if the retries of several requests cannot be told apart", () => {
    const { because } = explainAdd((run, call) => {
      call(run, CAS, REFUSED);
      run.callAdd("n0", 1);
      for (let round = 0; round < 20; round++) call(run.wait(200), CAS, REFUSED);
    });
    expect(because).toContain("21 times for this or other requests");
  });

  test("does not take a timer's call for the request's", () => {
    const { steps } = explainAdd((run, call) => call(run.wait(400), CAS, REFUSED));
    expect(steps.filter(({ role }) => role === "told")).toEqual([]);
  });
});

test("an interrupted request is not called unanswered, even if another request timed out", () => {
  const run = new RunBuilder();
  run.reply(run.callAdd("n0", 1), { type: "add_ok" });
  run.reply(run.callAdd("n1", 1), { type: "add_ok" });
  const timedOut = run.callAdd("n0", 2);
  run.timeOut(timedOut);
  for (const call of [run.callAdd("n0", 3), run.callAdd("n1", 4)]) run.interrupt(call);
  const findings = explainMissingReplies(runOfEvents(run.events));
  expect(findings.map(({ messages }) => messages)).toEqual([[timedOut.request]]);
});
