import { checkCounter, checkEcho, checkSetFull, runOfEvents } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { keyword } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { type Call, RunBuilder, summarize } from "../../test/run-builder.ts";
import { explainMissingReplies } from "./no-reply.ts";

const ECHO = { type: "echo", echo: "hi" };
const ECHO_OK = { type: "echo_ok", echo: "hi" };

function answerEcho(run: RunBuilder, node: string, previous?: Call): Call {
  const call = run.call(node, ECHO, "hi", previous);
  run.reply(call, ECHO_OK, { type: "ok", value: ECHO_OK });
  return call;
}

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

  test.each([
    '{"dest":"c0","body":{"type":"echo_ok","in_reply_to":1}}',
    String.raw`out: "{\"dest\":\"c0\",\"body\":{\"type\":\"echo_ok\",\"in_reply_to\":1}}"`,
    'Message { dest: "c0", kind: "echo_ok", in_reply_to: Some(1) }',
  ])("is recognised in the log line %s", (line) => {
    expect(findSilence(logInsteadOfReplying(line))).toMatchObject({
      headline: "n0 answered init, but not echo.",
      because:
        "n0 logged its echo_ok on stderr, but no such line came on stdout. " +
        "Print each message to stdout, end it with a newline, and flush.",
      quotes: [`stderr of n0 at 0.002 s: ${line}`],
    });
  });

  test.each([
    '{"dest":"n1","body":{"type":"echo_ok","in_reply_to":1}}',
    '{"dest":"c0","body":{"type":"echo_ok","in_reply_to":12}}',
    '{"src":"c0","body":{"type":"echo","msg_id":1}}',
  ])("is not confused with the other message in %s", (line) => {
    expect(findSilence(logInsteadOfReplying(line))?.because).toMatch(/^Does its handler send a reply\?/);
  });

  test("is the only finding if the host saw it on stdout without a newline", () => {
    const run = logInsteadOfReplying("got an echo");
    run.timeOut(run.call("n0", ECHO, "hi"));
    run.fault("n0", { fault: "unterminated-reply", line: '{"dest":"c0"}', client: "c0", request: 1 });
    expect(summarize(run.diagnose(checkEcho))).toEqual([
      "error unterminated-reply: n0 printed its answer to c0 without a newline, so it was never read. " +
        "End each message with a newline.",
    ]);
  });

  test("is quoted without colour codes, but with other control characters", () => {
    const story = findSilence(logInsteadOfReplying("\u001b[1;32mINFO\u001b[0m \u001b[2Jbusy"));
    expect(story?.quotes).toEqual(["stderr of n0 at 0.002 s: INFO \u001b[2Jbusy"]);
  });
});

describe("unanswered requests with the same msg_id", () => {
  /** Each node has one client, and ignores its request with the given msg_id. */
  function ignoreFrom(...limits: readonly number[]): RunBuilder {
    const run = new RunBuilder();
    const ignored: Call[] = [];
    for (const [index, limit] of limits.entries()) {
      let previous: Call | undefined;
      for (let msgId = 1; msgId < limit; msgId++) previous = answerEcho(run, `n${index}`, previous);
      ignored.push(run.call(`n${index}`, ECHO, "hi", previous));
    }
    run.timeOut(...ignored);
    return run;
  }

  test("point to a small integer type, and the nodes are not said to have stopped", () => {
    expect(findSilence(ignoreFrom(128, 128))).toMatchObject({
      headline: "n0 never answered an echo request by c0.",
      because:
        "Every request with a msg_id below 128 was answered, but none of the 2 with 128. " +
        "Is msg_id parsed into an integer of 8 bits?",
    });
  });

  test("get no advice if no integer type ends there", () => {
    expect(findSilence(ignoreFrom(30, 30))?.because).toMatch(/none of the 2 with 30\.$/);
  });

  test.each([[[30]], [[3, 3]], [[30, 40]]])("are not claimed for the limits %j", (limits) => {
    expect(findSilence(ignoreFrom(...limits))?.because).not.toContain("msg_id");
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

  test("are shown with that message", () => {
    const { refusal, findings } = hangAfterRefusals(new RunBuilder());
    expect(summarize(findings)[0]).toBe(
      "error unresponsive: n1 stopped answering: 2 requests had no answer. " +
        "Each of the 2 nodes that received error 22 fell silent within 0.1 s of its first. " +
        "Can it parse and handle an error reply?",
    );
    expect(findings[0]?.story.steps.map(({ message }) => message)).toContain(refusal);
  });

  test("do not hide a wrong total", () => {
    const { findings } = hangAfterRefusals(new RunBuilder());
    expect(findings.map(({ kind }) => kind)).toEqual(["unresponsive", "wrong-total"]);
  });

  test("are not put down to a message that another node outlived", () => {
    const run = new RunBuilder();
    addAndFailCas(run, "n0");
    expect(hangAfterRefusals(run).findings[0]?.story.because).not.toContain("fell silent");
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
        "n0 stopped answering: 2 requests had no answer.",
    ]);
  });

  test("is a separate warning if the node still answered after it began", () => {
    const run = new RunBuilder();
    run.log("n0", LINE, LINE, LINE);
    expect(hangInBroadcast(run, [])).toEqual([
      expect.stringMatching(/^error unresponsive: n0 stopped answering/),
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
