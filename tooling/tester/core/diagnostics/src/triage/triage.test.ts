import { checkCounter, checkLinearizableByKey, checkSetFull, checkUniqueIds } from "@gossip-glomers/checkers";
import { keyword, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { RunBuilder, summarize } from "../../test/run-builder.ts";
import { type Finding, plainFinding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import { triage } from "./triage.ts";

const EXIT = { fault: "exited", code: 1, signal: null, stdout: [], stderr: ["KeyError: 'x'"] } as const;

function listKinds(findings: readonly Finding[]): readonly string[] {
  return findings.map(({ severity, kind }) => `${severity} ${kind}`);
}

function broadcast(run: RunBuilder, node: string, message: number): void {
  run.reply(run.callBroadcast(node, message), { type: "broadcast_ok" });
}

function generate(run: RunBuilder, node: string, id: number): void {
  run.reply(run.call(node, { type: "generate" }), { type: "generate_ok", id }, { type: "ok", value: id });
}

describe("a crash", () => {
  test("leads, and the requests that then went unanswered are not listed", () => {
    const run = new RunBuilder();
    const call = run.call("n0", { type: "generate" });
    run.fault("n0", EXIT);
    run.timeOut(call);
    expect(listKinds(run.diagnose(checkUniqueIds))).toEqual(["error exited"]);
  });

  test("is not put down to a busy machine", () => {
    const run = new RunBuilder();
    const call = run.call("n0", { type: "generate" });
    run.fault("n0", EXIT);
    run.timeOut(call);
    expect(listKinds(run.diagnose(checkUniqueIds, { latenessMs: 9_000 }))).toEqual(["error exited"]);
  });

  test("comes before earlier bad output, and does not hide a wrong answer", () => {
    const run = new RunBuilder();
    generate(run, "n0", 7);
    generate(run, "n0", 7);
    run.fault("n0", { fault: "not-json", line: "ready", reason: "" });
    run.wait(10).fault("n0", EXIT);
    expect(listKinds(run.diagnose(checkUniqueIds))).toEqual([
      "error exited",
      "error not-json",
      "error duplicate-id",
    ]);
  });

  test("does not explain failures on another node", () => {
    const run = new RunBuilder();
    run.fault("n1", EXIT);
    const refusal = { type: "fail", error: [keyword("not-supported"), null] } as const;
    run.reply(run.call("n0", { type: "generate" }), { type: "error", code: 10 }, refusal);
    expect(listKinds(run.diagnose(checkUniqueIds))).toEqual(["error exited", "error never-ok"]);
  });

  test("on several nodes is one finding", () => {
    const run = new RunBuilder();
    generate(run, "n0", 1);
    for (const node of ["n1", "n0", "n2"]) run.wait(1).fault(node, EXIT);
    expect(run.diagnose(checkUniqueIds)).toMatchObject([
      { node: "n1", story: { alsoAt: ["n0", "n2"], count: 3 } },
    ]);
    expect(run.diagnose(checkUniqueIds)[0]?.summary).toContain("There are 2 more findings.");
  });

  test.each(["n0", "n1"])("replaces an unanswered request to %s in the final phase", (node) => {
    const run = new RunBuilder();
    generate(run, "n0", 1);
    run.fault("n0", EXIT);
    const headline = phrase("final-request-unanswered", { node, type: "poll" });
    const unanswered = plainFinding("no-final-answer", "error", { headline, node });
    const findings = triage(runOfEvents(run.events), [...run.diagnose(checkUniqueIds), unanswered]);
    expect(listKinds(findings)).toEqual(["error exited"]);
  });
});

describe("a wrong total after a crash", () => {
  function listKindsAfterCrash(deltas: readonly number[], ...totals: readonly number[]): readonly string[] {
    const run = new RunBuilder();
    for (const delta of deltas) run.reply(run.callAdd("n0", delta), { type: "add_ok" });
    run.wait(1).fault("n0", EXIT);
    for (const value of totals) {
      const read = run.call("n1", { type: "read" });
      run.reply(read, { type: "read_ok", value }, { type: "ok", value, final: true });
    }
    return listKinds(run.diagnose(checkCounter));
  }

  test("stays, whether adds were lost or counted twice", () => {
    expect(listKindsAfterCrash([2, 3], 2)).toEqual(["error exited", "error wrong-total"]);
    expect(listKindsAfterCrash([2, 3], 8)).toEqual(["error exited", "error wrong-total"]);
  });
});

describe("a malformed reply", () => {
  test("takes the place and the severity of the failures that it caused", () => {
    const run = new RunBuilder();
    broadcast(run, "n0", 1);
    run.replyMalformed(run.call("n0", { type: "read" }), { type: "read_ok", messages: {} });
    const findings = run.diagnose(checkSetFull);
    expect(summarize(findings)).toEqual([
      `error malformed-reply: n0's reply to a read request has {} in the field "messages". That field must be [value, …]. ` +
        "Maelstrom cannot use this reply.",
    ]);
    expect(findings[0]?.story.quotes).toEqual([
      'reply 3: {"type":"read_ok","messages":{},"in_reply_to":1}',
      'expected: {"type": "read_ok", "in_reply_to": msg_id, "messages": [value, …]}',
    ]);
  });

  test("does not come before an anomaly that it cannot have caused", () => {
    const run = new RunBuilder();
    run.replyMalformed(run.call("n0", { type: "generate" }), { type: "generate_ok" });
    generate(run, "n0", 7);
    generate(run, "n0", 7);
    expect(listKinds(run.diagnose(checkUniqueIds))).toEqual([
      "error duplicate-id",
      "warning malformed-reply",
    ]);
  });
});

describe("a second reply", () => {
  test("after an error leads the anomaly that follows", () => {
    const run = new RunBuilder();
    run.reply(run.callRegister("n0", { type: "write", key: 0, value: 1 }), { type: "write_ok" });
    const cas = run.callRegister("n0", { type: "cas", key: 0, from: 2, to: 3 });
    run.reply(
      cas,
      { type: "error", code: 22 },
      { type: "fail", error: [keyword("precondition-failed"), null] },
    );
    run.sendReply(cas, { type: "cas_ok" });
    const read = run.callRegister("n0", { type: "read", key: 0 });
    run.reply(read, { type: "read_ok", value: 3 }, { type: "ok", value: [0, 3] });
    const findings = run.diagnose((history) => checkLinearizableByKey(history));
    expect(summarize(findings)[0]).toBe(
      "error duplicate-reply: n0 replied twice to a cas request from c2. n0 sent an error first, and then reported success. " +
        "The client keeps the first reply and drops the second.",
    );
    expect(listKinds(findings)).toContain("error not-linearizable");
  });

  test("to a client that has left is blamed neither on slowness nor on the machine", () => {
    const run = new RunBuilder();
    generate(run, "n0", 1);
    run.send("c9", "n0", { type: "topology", msg_id: 1 });
    run.send("n0", "c9", { type: "topology_ok", in_reply_to: 1 });
    run.wait(1).fault("n0", { fault: "late-reply", client: "c9", request: 1, line: "{}" });
    expect(listKinds(run.diagnose(checkUniqueIds, { latenessMs: 5 }))).toEqual(["warning duplicate-reply"]);
  });
});

describe("an overlong message", () => {
  test("is named as the reason why its request had no answer", () => {
    const run = new RunBuilder();
    const call = run.call("n0", { type: "generate" });
    run.wait(100).fault("n0", { fault: "flood", stream: "stdout", line: "{", reason: "an overlong message" });
    run.timeOut(call);
    expect(summarize(run.diagnose(checkUniqueIds))).toEqual([
      "error flood: n0 printed an overlong message to stdout. c0's pending generate request got no reply. " +
        "Maelstrom would read all of this output, which slows it down.",
    ]);
  });
});

describe("a storm", () => {
  /** n0 and n1 pass a client's add back and forth, once per `intervalMs` each. */
  function circulate(run: RunBuilder, intervalMs: number): void {
    run.reply(run.callAdd("n0", 2), { type: "add_ok" });
    for (let round = 0; round < 300; round++) {
      run.send("n0", "n1", { type: "add", delta: 2, msg_id: round });
      run.send("n1", "n0", { delta: 2, type: "add", msg_id: round });
      run.wait(intervalMs);
    }
  }

  test("shows the message that goes round, and takes the place of the timeouts", () => {
    const run = new RunBuilder();
    circulate(run, 1);
    run.timeOut(run.call("n0", { type: "read" }));
    const findings = run.diagnose(checkCounter);
    expect(summarize(findings)).toEqual([
      "error flood: Heavy traffic: the nodes sent 300 messages per operation. " +
        "n0 sent n1 the same message 300 times in 299 ms. The message is forwarded in a loop: 300 copies from other nodes reached n0. " +
        "1 operation timed out.",
    ]);
    expect(findings[0]?.story.steps.map(({ sentence }) => sentence)).toEqual([
      'n0 sends n1 "add": delta 2',
      'n1 sends n0 "add": delta 2',
      'n0 sends n1 "add": delta 2',
    ]);
  });

  test("of a client's request is found even if slow nodes keep the rate low", () => {
    const run = new RunBuilder();
    circulate(run, 100);
    run.reply(
      run.call("n0", { type: "read" }),
      { type: "read_ok", value: 600 },
      { type: "ok", value: 600, final: true },
    );
    expect(listKinds(run.diagnose(checkCounter))).toEqual(["error flood", "error wrong-total"]);
  });

  function resend(run: RunBuilder, intervalMs: number): void {
    generate(run, "n0", 7);
    generate(run, "n0", 7);
    for (let round = 0; round < 300; round++) {
      run.wait(intervalMs).send("n0", "n1", { type: "sync", msg_id: round });
    }
  }

  test("of retries does not hide a wrong answer", () => {
    const run = new RunBuilder();
    resend(run, 1);
    const findings = run.diagnose(checkUniqueIds);
    expect(listKinds(findings)).toEqual(["error duplicate-id", "warning flood"]);
    expect(findings[1]?.story.because).toBe(
      "n0 sent n1 the same message 300 times in 299 ms. 300 copies were sent before any reply had arrived.",
    );
  });

  test("is not seen in heartbeats", () => {
    const run = new RunBuilder();
    resend(run, 50);
    expect(listKinds(run.diagnose(checkUniqueIds))).toEqual(["error duplicate-id"]);
  });
});

describe("a missing reply", () => {
  function ignoreReads(): RunBuilder {
    const run = new RunBuilder();
    for (const node of ["n0", "n1"]) run.reply(run.callAdd(node, 1), { type: "add_ok" });
    run.timeOut(run.call("n0", { type: "read" }), run.call("n1", { type: "read" }));
    return run;
  }

  test("to every request of one type names that type", () => {
    expect(summarize(ignoreReads().diagnose(checkCounter))).toEqual([
      "error unresponsive: No read request got a reply, although every add request did. n0 sent nothing at all after the unanswered read request.",
    ]);
  });

  test("is not put down to the node if the machine stalled for much of the wait", () => {
    expect(listKinds(ignoreReads().diagnose(checkCounter, { latenessMs: 3_000 }))).toEqual([
      "error busy-machine",
    ]);
  });

  test("is not put down to a busy machine if the node misaddressed it", () => {
    const run = new RunBuilder();
    const call = run.call("n0", { type: "generate" });
    run.send("n0", call.client, { type: "generate_ok", id: 1, in_reply_to: "1" });
    run.timeOut(call);
    expect(listKinds(run.diagnose(checkUniqueIds, { latenessMs: 3_000 }))).toEqual(["error unheard-answer"]);
  });

  test("from a node that hangs blames no message for having come last", () => {
    const run = new RunBuilder();
    broadcast(run, "n0", 1);
    run.send("n0", "n1", { type: "share", message: 1 });
    run.send("n1", "n0", { type: "share", message: 1 });
    const read = run.call("n0", { type: "read" });
    run.log("n0", "got read");
    run.timeOut(read);
    expect(summarize(run.diagnose(checkSetFull))).toEqual([
      "error unresponsive: n0 never replied to a read request from c2. n0 sent nothing at all after the unanswered read request.",
    ]);
  });

  test("after a handler's thread threw shows the frame in the user's code", () => {
    const run = new RunBuilder();
    const call = run.call("n0", { type: "generate" });
    run.log(
      "n0",
      "Traceback (most recent call last):",
      '  File "/me/node.py", line 9, in handle',
      "KeyError: 'x'",
    );
    generate(run.wait(200), "n0", 1);
    run.timeOut(call);
    expect(run.diagnose(checkUniqueIds)[0]?.story.because).toContain(
      `n0 wrote to stderr: "KeyError: 'x'". The error occurred at node.py:9.`,
    );
    expect(run.diagnose(checkUniqueIds)[0]?.traits).toEqual({ explainsWait: true, mayBeDueToLoad: false });
  });

  function skipThenFallSilent(skippedCount: number, finalCount: number): readonly string[] {
    const run = new RunBuilder();
    const call = () => run.call("n0", { type: "generate" });
    const skipped = Array.from({ length: skippedCount }, call);
    generate(run, "n0", 1);
    run.timeOut(...skipped);
    run.timeOut(...Array.from({ length: finalCount }, call));
    return listKinds(run.diagnose(checkUniqueIds));
  }

  test("from a node that skips a few requests and then hangs is reported as both", () => {
    expect(skipThenFallSilent(6, 20)).toEqual(["warning unanswered", "warning unresponsive"]);
  });

  test("to the last few requests is no hang if the node skipped more before", () => {
    expect(skipThenFallSilent(20, 6)).toEqual(["warning unanswered"]);
  });

  test("is not confused with a leader's reply to a follower's client", () => {
    const run = new RunBuilder();
    const dropped = run.call("n0", { type: "generate" });
    run.reply(
      run.call("n1", { type: "generate" }),
      { type: "generate_ok", id: 1 },
      { type: "ok", value: 1 },
      "n0",
    );
    generate(run, "n0", 2);
    run.timeOut(dropped);
    expect(listKinds(run.diagnose(checkUniqueIds))).toEqual(["warning unanswered"]);
  });
});

test("a late reply does not come before an anomaly that was there already", () => {
  const run = new RunBuilder();
  generate(run, "n0", 7);
  generate(run, "n0", 7);
  const call = run.call("n0", { type: "generate" });
  run.timeOut(call);
  run.wait(1_000).fault("n0", { fault: "late-reply", client: call.client, request: 1, line: "{}" });
  expect(listKinds(run.diagnose(checkUniqueIds))).toEqual(["error duplicate-id", "error late-reply"]);
});

test("in Maelstrom's mode, a line that mutes the node explains why nothing succeeded", () => {
  const run = new RunBuilder();
  run.fault("n0", { fault: "not-json", line: "ready", reason: "" });
  run.timeOut(run.call("n0", { type: "generate" }));
  expect(listKinds(run.diagnose(checkUniqueIds, { maelstromCompat: true }))).toEqual(["error not-json"]);
});

test("a stray line with text is quoted in place of the empty one before it", () => {
  const run = new RunBuilder();
  generate(run, "n0", 1);
  for (const line of ["", "[info] ready"]) run.fault("n0", { fault: "not-json", line, reason: "it is not" });
  expect(run.diagnose(checkUniqueIds)[0]?.story.because).toContain("[info] ready");
});
