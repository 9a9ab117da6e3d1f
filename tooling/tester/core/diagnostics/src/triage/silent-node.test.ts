import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainMissingReplies } from "./no-reply.ts";

function check({ events }: Script) {
  const findings = explainMissingReplies(runOfEvents(events)).filter(({ kind }) => kind === "unresponsive");
  expect(verifyFactsOf(findings, events)).toEqual([]);
  return findings;
}

describe("a node that falls silent", () => {
  const unanswered = { type: "info", error: keyword("net-timeout") } as const;
  const ok = { type: "ok", reply: { type: "echo_ok" } } as const;

  function hanging(): Script {
    const script = new Script();
    script.operation(100, 0, "n0", "echo", "a", { at: 105, ...ok });
    script.operation(110, 1, "n1", "echo", "a", { at: 115, ...ok });
    script.operation(3_000, 1, "n1", "echo", "b", { at: 8_000, ...unanswered });
    script.operation(8_010, 2, "n1", "echo", "c", { at: 13_010, ...unanswered });
    script.operation(13_020, 0, "n0", "echo", "b", { at: 13_025, ...ok });
    return script;
  }

  test("is named, with the first request that it left unanswered", () => {
    const script = hanging();
    script.log(13_030, "n1", "waiting for the lock");
    expect(check(script)).toMatchObject([
      {
        kind: "unresponsive",
        severity: "warning",
        summary:
          "n1 stopped responding: 2 requests got no reply. n1 sent nothing at all after the unanswered echo request.",
        traits: { mayBeDueToLoad: false },
        at: 3_001_000_000,
        node: "n1",
        operations: [],
        messages: [4, 5],
        details: ["stderr of n1 at 13.030 s: waiting for the lock"],
      },
    ]);
  });

  test("is shown its last call if that never returned, and no line that only records a message", () => {
    const script = new Script();
    script.operation(110, 1, "n1", "echo", "a", { at: 115, ...ok });
    script.message(200, "n0", "n1", { type: "gossip" });
    script.log(202, "n1", '[INPUT] {"src":"n0"}');
    const call = script.message(203, "n1", "n0", { type: "relay", msg_id: 1 });
    script.operation(3_000, 1, "n1", "echo", "b", { at: 8_000, ...unanswered });
    const [finding] = check(script);
    expect(finding?.story.because).toContain('n1 had sent "relay" to n0, which did not reply in time.');
    expect(finding?.story.steps.map(({ message }) => message)).toContain(call);
    expect(finding?.details).toEqual([]);
  });

  test("has the line that it kept logging while the request waited quoted once, with its count", () => {
    const script = new Script();
    script.operation(110, 1, "n1", "echo", "a", { at: 115, ...ok });
    script.operation(3_000, 1, "n1", "echo", "b", { at: 8_000, ...unanswered });
    for (const term of [2, 4, 5, 6, 9]) script.log(term * 1_000, "n1", `election ${term}: no leader`);
    script.events.sort((a, b) => a.at - b.at);
    expect(check(script)[0]?.story.quotes).toEqual([
      "stderr of n1, at least 3 lines like this while the request waited: election 4: no leader",
    ]);
  });

  test.each([
    ["marks the message with which it raised an error", 0, true],
    ["marks no message that came some time before its error", 50, false],
  ])("%s, and draws nothing that it received after the request", (_, delayMs, isMarked) => {
    const run = new RunBuilder();
    run.reply(run.callAdd("n1", 1), { type: "add_ok" });
    const fatal = run.wait(100).send("n0", "n1", { type: "told", value: 1 });
    run.wait(delayMs);
    run.log(
      "n1",
      "Traceback (most recent call last):",
      '  File "/app/node.py", line 52, in main',
      "KeyError: 1",
    );
    const add = run.wait(100).callAdd("n1", 2);
    const unread = run.wait(100).send("n0", "n1", { type: "tell", value: 2 });
    run.timeOut(add);
    const steps = explainMissingReplies(runOfEvents(run.events))[0]?.story.steps ?? [];
    expect(steps.find(({ isRootCause }) => isRootCause)?.message).toBe(isMarked ? fatal : undefined);
    expect(steps.map(({ message }) => message)).toContain(fatal);
    expect(steps.map(({ message }) => message)).not.toContain(unread);
  });

  test("is not silent if it still answers someone, be it wrongly or too late", () => {
    const answering = hanging();
    answering.message(13_040, "n1", "c2", { type: "error", in_reply_to: 99 });
    expect(check(answering)).toStrictEqual([]);

    const late = hanging();
    late.fault(14_000, "n1", { fault: "late-reply", line: "{}", client: "c2", request: 4 });
    expect(check(late)).toStrictEqual([]);
  });

  test.each([
    ["pause", "paused"],
    ["kill", "killed"],
  ])("is not accused if the run ended during its %s", (f, state) => {
    const script = hanging();
    const value = new Map([["n1", keyword(state)]]);
    const stop: Operation = { index: 100, time: 2_000_000_000, type: "info", process: "nemesis", f, value };
    script.events.push({ kind: "op", at: stop.time, op: stop });
    expect(check(script)).toStrictEqual([]);
  });

  test("is named if it replied only to init", () => {
    const script = new Script();
    script.message(10, "c0", "n0", { type: "init", msg_id: 1 });
    script.message(12, "n0", "c0", { type: "init_ok", in_reply_to: 1 });
    script.operation(300, 1, "n0", "echo", "b", { at: 5_300, ...unanswered });
    expect(check(script)[0]?.summary).toMatch(
      /^n0 replied to init, but not to echo\. n0 sent nothing at all/,
    );
  });

  test("owes an answer only to requests", () => {
    const script = new Script();
    script.operation(100, 0, "n0", "echo", "a", { at: 105, ...ok });
    script.message(200, "c0", "n0", { type: "hint" });
    script.operation(300, 0, "n0", "echo", "b", { at: 5_300, ...unanswered });
    expect(check(script)[0]).toMatchObject({ at: 301_000_000, messages: [3] });
  });

  test("is known to be alive if it still talks to other nodes", () => {
    const script = hanging();
    script.message(9_000, "n1", "n0", { type: "gossip" });
    expect(check(script)[0]?.summary).toMatch(
      /n1 still sent 1 other message after the unanswered echo request.$/,
    );
  });

  test("is said to have sent nothing if its last message came before the request", () => {
    const script = new Script();
    script.operation(100, 0, "n0", "echo", "a", { at: 105, ...ok });
    script.message(200, "n0", "n1", { type: "gossip" });
    script.operation(300, 0, "n0", "echo", "b", { at: 5_300, ...unanswered });
    expect(check(script)[0]?.summary).toContain("n0 sent nothing at all after the unanswered echo request.");
  });

  test("is not accused if another node replies in its place, as a Raft leader does", () => {
    const script = new Script();
    script.operation(100, 0, "n1", "read", null, { at: 105, type: "ok" });
    script.message(102, "n0", "c0", { type: "read_ok", in_reply_to: 1 });
    script.operation(200, 0, "n1", "read", null, { at: 5_200, ...unanswered });
    script.message(5_300, "n0", "c0", { type: "read_ok", in_reply_to: 2 });
    expect(check(script)).toStrictEqual([]);
  });

  test("is not accused if it waited for a peer that the network had cut off", () => {
    const script = new Script();
    script.message(100, "c0", "n1", { type: "read", msg_id: 1 });
    script.drop(103, script.lost(102, "n1", "n0", { type: "forward", msg_id: 1 }));
    script.operation(5_100, 0, "n0", "read", null, { at: 5_105, type: "ok", reply: { type: "read_ok" } });
    expect(check(script)).toStrictEqual([]);
  });

  test("is not accused if answers that it needs are lost, and it goes on asking", () => {
    const script = new Script();
    script.message(100, "c0", "n1", { type: "read", msg_id: 1 });
    script.message(102, "n1", "seq-kv", { type: "read", msg_id: 1 });
    script.message(104, "seq-kv", "n1", { type: "read_ok", in_reply_to: 1 });
    script.drop(107, script.lost(106, "n1", "seq-kv", { type: "write", msg_id: 2 }));
    script.operation(1_107, 0, "n1", "read", null, { at: 5_100, ...unanswered });
    expect(check(script).map(({ kind }) => kind)).toStrictEqual(["unresponsive"]);
    script.message(5_200, "n1", "seq-kv", { type: "write", msg_id: 3 });
    expect(check(script)).toStrictEqual([]);
  });

  test("gets no second finding if it has exited", () => {
    const script = new Script();
    script.operation(100, 0, "n0", "echo", "a", { at: 105, ...ok });
    script.fault(200, "n0", { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] });
    script.operation(300, 0, "n0", "echo", "b", { at: 5_300, ...unanswered });
    expect(check(script)).toStrictEqual([]);
  });

  test("is not accused for a request that was under way when the run was interrupted", () => {
    const script = new Script();
    script.operation(100, 0, "n0", "echo", "a", { at: 105, ...ok });
    script.message(200, "c0", "n0", { type: "echo", msg_id: 2 });
    expect(check(script)).toStrictEqual([]);
  });
});
