import { checkCounter, checkEcho, checkSetFull } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { RunBuilder, summarize } from "../../test/run-builder.ts";
import { explainMissingReplies } from "./no-reply.ts";

const ECHO = { type: "echo", echo: "hi" };

function findSilence(run: RunBuilder) {
  return run.diagnose(checkEcho).find(({ kind }) => kind === "unresponsive")?.story;
}

describe("a reply that never left the node", () => {
  /** n0 answers init, logs a line when c0's echo arrives, and sends nothing. */
  function logInsteadOfReplying(line: string): RunBuilder {
    const run = new RunBuilder();
    run.send("c9", "n0", { type: "init", msg_id: 1 });
    run.send("n0", "c9", { type: "init_ok", in_reply_to: 1 });
    const call = run.call("n0", ECHO, "hi");
    run.wait(1).log("n0", line);
    run.timeOut(call);
    return run;
  }

  test("is the only finding if the host saw it on stdout without a newline", () => {
    const run = logInsteadOfReplying("got an echo");
    run.timeOut(run.call("n0", ECHO, "hi"));
    run.fault("n0", { fault: "unterminated-reply", line: '{"dest":"c0"}', client: "c0", request: 1 });
    expect(summarize(run.diagnose(checkEcho))).toEqual([
      "error unterminated-reply: n0 printed its reply to c0 without a newline, so it was never read. " +
        "End each message with a newline.",
    ]);
  });

  test("is quoted without colour codes, but with other control characters", () => {
    const story = findSilence(logInsteadOfReplying("\u001b[1;32mINFO\u001b[0m \u001b[2Jbusy"));
    expect(story?.quotes).toEqual(["stderr of n0 at 0.002 s: INFO \u001b[2Jbusy"]);
  });
});

describe("nodes that fall silent after the same kind of message", () => {
  function addAndFailCas(run: RunBuilder, node: string): number {
    const add = run.wait(200).callAdd(node, 1);
    run.send(node, "seq-kv", { type: "cas", msg_id: 1, key: "sum", from: 7, to: 8 });
    run.reply(add, { type: "add_ok" });
    return run.send("seq-kv", node, { type: "error", code: 22, in_reply_to: 1 });
  }

  /** n1 and n2 hang after a refused cas. n0 works, and its final read lacks their adds. */
  function hangAfterRefusals(run: RunBuilder) {
    run.reply(run.callAdd("n0", 1), { type: "add_ok" });
    const refusal = addAndFailCas(run, "n1");
    addAndFailCas(run, "n2");
    // Another of n2's threads finishes its work.
    run.wait(20).send("n2", "seq-kv", { type: "read", msg_id: 2, key: "sum" });
    run.timeOut(...["n1", "n2", "n1", "n2"].map((node) => run.callAdd(node, 0)));
    const read = run.call("n0", { type: "read" });
    run.reply(read, { type: "read_ok", value: 1 }, { type: "ok", value: 1, final: true });
    return { refusal, findings: run.diagnose(checkCounter) };
  }

  test("do not hide a wrong total", () => {
    const { findings } = hangAfterRefusals(new RunBuilder());
    expect(findings.map(({ kind }) => kind)).toEqual(["unresponsive", "wrong-total"]);
  });
});

describe("an error that a silent node logs over and over", () => {
  const LINE = "12:00:01 retrying after TypeError: this.send is not a function";

  function hangInBroadcast(run: RunBuilder, lines: readonly string[]): readonly string[] {
    run.reply(run.wait(10).callBroadcast("n0", 1), { type: "broadcast_ok" });
    const calls = [run.callBroadcast("n0", 2), run.call("n0", { type: "read" })];
    run.wait(700).log("n0", ...lines);
    run.timeOut(...calls);
    return summarize(run.diagnose(checkSetFull));
  }

  test("is the headline, and is reported once", () => {
    expect(hangInBroadcast(new RunBuilder(), Array(40).fill(LINE))).toEqual([
      'error unresponsive: n0 logged 40 errors like "… TypeError: this.send is not a function". ' +
        "n0 stopped responding: 2 requests got no reply.",
    ]);
  });

  test("is a separate warning if the node still answered after it began", () => {
    const run = new RunBuilder();
    run.log("n0", LINE, LINE, LINE);
    expect(hangInBroadcast(run, [])).toEqual([
      expect.stringMatching(/^error unresponsive: n0 stopped responding/),
      expect.stringMatching(/^warning repeated-error: n0 logged 3 errors/),
    ]);
  });

  test.each(["cache miss, KeyError: 3", 'got {"type":"error","in_reply_to":4,"text":"TypeError: no peer"}'])(
    "is not seen in %s",
    (line) => {
      expect(hangInBroadcast(new RunBuilder(), Array(40).fill(line)).join()).not.toContain("errors like");
    },
  );
});

test("the unanswered request of a Kafka client's assign is shown as the message that the node got", () => {
  const script = new Script();
  const asked = { type: "list_committed_offsets", keys: ["8"] };
  script.operation(0, 0, "n0", "assign", ["8"], {
    at: 5_000,
    type: "fail",
    error: keyword("net-timeout"),
    asked,
  });
  const [finding] = explainMissingReplies(runOfEvents(script.events));
  expect(finding?.story.steps[0]?.sentence).toBe('c0 sends n0 "list_committed_offsets": keys ["8"]');
});
