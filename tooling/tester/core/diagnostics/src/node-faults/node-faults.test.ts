import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, type NodeFault, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkNodeFaults } from "../../test/checkers-with-findings.ts";
import { formatStory } from "../../test/format-story.ts";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";

const STRICT = { maelstromCompat: false };

function check({ events }: Script) {
  const verdict = checkNodeFaults(runOfEvents(events), STRICT);
  expect(verifyFactsOf(verdict.findings, events)).toEqual([]);
  return verdict;
}

describe("the finding for", () => {
  test("two messages followed by both newlines is a single one", () => {
    const script = new Script();
    const [text, reason] = ['{"src":"n0"}', "Unexpected end of JSON input"];
    script.fault(10, "n0", { fault: "trailing-text", line: `${text}${text}`, text });
    script.fault(11, "n0", { fault: "not-json", line: "", reason });
    script.fault(900, "n0", { fault: "not-json", line: "", reason });
    expect(check(script).findings.map(({ story, kind }) => [kind, story.headline, story.count])).toEqual([
      ["not-json", "n0 printed two messages on one line, and then an empty line.", 2],
    ]);
  });

  test("a logger that prints an exception to stdout quotes the exception", () => {
    const script = new Script();
    const exception = "** (ArgumentError) errors were found at the given arguments:";
    for (const line of ["", "12:00:00.000 [error] Task #PID<0.9.0> terminating", exception])
      script.fault(10, "n0", { fault: "not-json", line, reason: "Unexpected token" });
    expect(check(script).findings[0]?.story.quotes).toContain(`stdout: ${exception}`);
  });

  test("a loop that polls does not say that it fails, since the run goes on", () => {
    const script = new Script();
    script.fault(10, "n0", {
      fault: "unsupported",
      action: "polls at full speed",
      advice: "",
      isProbe: false,
    });
    const { valid, findings } = check(script);
    expect(valid).toBe(true);
    expect(findings.map(({ story }) => `${story.headline} ${story.because}`)).toEqual([
      "n0 polls at full speed, which virtual time does not support. If the node depends on that, test it with --bin.",
    ]);
  });

  test("a package that probes for a native addon as it loads is absent", () => {
    const script = new Script();
    script.fault(1, "n0", { fault: "unsupported", action: "uses fast.node", advice: "", isProbe: true });
    expect(check(script).findings).toEqual([]);
  });

  test("a second exit without output labels it with its time alone", () => {
    const script = new Script();
    for (const at of [10, 900]) {
      script.fault(at, "n0", { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] });
    }
    expect(check(script).findings[0]?.story.others.map(({ label }) => label)).toEqual(["at 0.900 s"]);
  });

  test("text that a timer prints does not stand beneath the message that came last", () => {
    const script = new Script();
    script.message(8, "c1", "n0", { type: "init" });
    script.fault(500, "n0", { fault: "not-json", line: "tick", reason: "Unexpected token 't'" });
    expect(check(script).findings[0]?.story.steps.map(({ sentence }) => sentence)).toEqual([
      'n0 prints "tick"',
    ]);
  });

  test("text on stdout quotes the line, the message just received and the tail of stderr", () => {
    const script = new Script();
    for (let line = 1; line <= 7; line++) script.log(line, "n0", `step ${line}`);
    script.message(8, "c1", "n0", { type: "init" });
    script.fault(10, "n0", { fault: "not-json", line: "got an echo!", reason: "Unexpected token 'g'" });
    script.log(11, "n0", "after the fault");
    const { valid, findings } = check(script);
    expect(valid).toBe(false);
    expect(findings.map(formatStory)).toEqual([
      `n0 printed text to stdout, which is only for messages.
The first such line from n0 is "got an echo!". After such a line, Maelstrom itself ignores the node's output. Print everything else to stderr.
0.008 request: c1 sends "init" to n0
0.010 answer: n0 prints "got an echo!" ✗ ←`,
    ]);
    expect(findings).toMatchObject([
      {
        kind: "not-json",
        severity: "error",
        at: 10_000_000,
        node: "n0",
        story: { phrases: { quotes: [] } },
        details: [
          "stdout: got an echo!",
          "stderr of n0 at 0.003 s: step 3",
          "stderr of n0 at 0.004 s: step 4",
          "stderr of n0 at 0.005 s: step 5",
          "stderr of n0 at 0.006 s: step 6",
          "stderr of n0 at 0.007 s: step 7",
        ],
      },
    ]);
  });

  test.each<[what: string, fault: NodeFault, headline: string, because: string]>([
    [
      "a Python dict",
      { fault: "not-json", line: "{'src': 'n0'}", reason: "its strings are in single quotes" },
      "n0 printed a message that is not JSON.",
      "Its strings are in single quotes. After such a line, Maelstrom itself ignores",
    ],
    [
      "a log line that begins like a list",
      { fault: "not-json", line: "[n0] ready", reason: "Unexpected token 'n'" },
      "n0 printed text to stdout, which is only for messages.",
      'The first such line from n0 is "[n0] ready". After such a line, Maelstrom itself ignores',
    ],
    [
      "an empty line",
      { fault: "not-json", line: "", reason: "the line is empty" },
      "n0 printed an empty line to stdout.",
      "After such a line, Maelstrom itself ignores the node's output.",
    ],
    [
      "a log as JSON",
      { fault: "malformed-message", line: '{"level":"info"}', reason: "/src must be present" },
      "n0 printed text to stdout, which is only for messages.",
      "Print everything else to stderr.",
    ],
    [
      "a reply without an envelope",
      { fault: "malformed-message", line: '{"in_reply_to":1}', reason: "/src must be present" },
      "n0 sent a message with an invalid envelope.",
      "`src` is missing. A message has src, dest and body",
    ],
    [
      "a src that is null",
      {
        fault: "malformed-message",
        line: '{"src":null,"dest":"c0","body":{}}',
        reason: "/src must be string",
      },
      "n0 sent a message with an invalid envelope.",
      "`src` must be a string, but is null. Set src to the node_id",
    ],
    [
      "an extra field in the envelope",
      { fault: "malformed-message", line: '{"src":"n0","time":1}', reason: "/time must not be present" },
      "n0 sent a message with an invalid envelope.",
      "`time` is not allowed. A message has src, dest and body",
    ],
    [
      "a message to an unknown address",
      { fault: "unknown-address", line: '{"src":"n0","dest":"n99"}', address: "n99" },
      'n0 sent a message to "n99", which does not exist.',
      "Take the names of the other nodes from the node_ids",
    ],
    [
      "a message to an index in place of a name",
      { fault: "unknown-address", line: '{"src":"n0","dest":"0"}', address: "0" },
      'n0 sent a message to "0", which does not exist.',
      "use for...of, not for...in",
    ],
    [
      "a message to a misspelt service",
      { fault: "unknown-address", line: '{"src":"n0","dest":"linkv"}', address: "linkv" },
      'n0 sent a message to "linkv", which does not exist.',
      "Nodes have the names in the node_ids",
    ],
    [
      "a reply to an unknown address",
      { fault: "unknown-address", line: '{"src":"n0","dest":"n1","body":{"in_reply_to":1}}', address: "n1" },
      'n0 sent a message to "n1", which does not exist.',
      "Reply to the src of the request.",
    ],
    [
      "a message from an unknown address",
      { fault: "unknown-address", line: '{"src":"me","dest":"c1"}', address: "me" },
      'n0 sent a message from "me", which does not exist.',
      "Set src to the node_id",
    ],
    [
      "two messages on a line",
      { fault: "trailing-text", line: "{}{}", text: "{}" },
      "n0 printed more than one message on a line.",
      "Maelstrom reads the first message and silently drops the rest",
    ],
    [
      "too much",
      { fault: "flood", stream: "stderr", line: "x", reason: "more than 50000 lines in a second" },
      "n0 printed more than 50000 lines in a second to stderr.",
      "Maelstrom would read all",
    ],
  ])("printing %s says what is wrong with the output", (_, fault, headline, because) => {
    const script = new Script();
    script.fault(5, "n0", fault);
    const { valid, findings } = check(script);
    expect(findings).toMatchObject([{ node: "n0", story: { headline } }]);
    expect(findings[0]?.story.because).toContain(because);
    expect(valid).toBe(fault.fault === "flood" || fault.fault === "trailing-text");
  });

  const INIT = { type: "init", msg_id: 1 };

  test.each<NodeFault>([
    { fault: "unknown-address", line: JSON.stringify({ src: "c0", dest: "n0", body: INIT }), address: "c0" },
    { fault: "late-reply", line: "", client: "c0", request: 1, isTimeRough: true },
  ])("Maelstrom's $fault blames the print, if the node has printed its input", (fault) => {
    const builder = new RunBuilder();
    builder.send("c0", "n0", INIT);
    builder.send("c0", "n0", INIT);
    builder.fault("n0", fault);
    const { findings } = checkNodeFaults({ ...runOfEvents(builder.events), isReconstructed: true }, STRICT);
    expect(findings).toMatchObject([{ story: { phrases: { headline: { id: "input-printed" } } } }]);
  });

  test("a reply whose src and dest were not swapped is not taken for printed input", () => {
    const builder = new RunBuilder();
    builder.send("c0", "n0", INIT);
    const line = JSON.stringify({ src: "c0", dest: "n0", body: { type: "init_ok", in_reply_to: 1 } });
    builder.fault("n0", { fault: "unknown-address", line, address: "c0" });
    const { findings } = checkNodeFaults(runOfEvents(builder.events), STRICT);
    expect(findings).toMatchObject([{ story: { phrases: { headline: { id: "source-unknown" } } } }]);
  });

  test("a debug print quotes its label", () => {
    const script = new Script();
    const line = "trace-7: a line has arrived, and the node will now decode it";
    script.fault(5, "n0", { fault: "not-json", line, reason: "Unexpected token" });
    expect(check(script).findings[0]?.story.because).toContain('"trace-7: a line');
  });

  test("a late reply shows the request and the latency", () => {
    const script = new Script();
    script.operation(1_000, 4, "n1", "echo", "a", { at: 6_001, type: "info", error: keyword("net-timeout") });
    const line = '{"src":"n1","dest":"c4","body":{"type":"echo_ok","in_reply_to":1}}';
    script.fault(7_100, "n1", { fault: "late-reply", line, client: "c4", request: 1 });
    const { findings } = check(script);
    expect(findings).toMatchObject([{ kind: "late-reply", severity: "error", node: "n1", messages: [0] }]);
    expect(findings.map(formatStory)).toEqual([
      `n1 took 6.1 s to reply to an echo request.
c4 had timed out after 5.0 s. Maelstrom ignores a node after its first late reply, so a late reply is worse than none.
1.000 request: c4 asks n1 to echo "a"
7.100 answer: n1 replies 6.1 s later ✗ ←`,
    ]);
  });

  test("a late reply shows the lost call that followed an answered one, and no other request's message", () => {
    const script = new Script();
    script.operation(1_000, 4, "n1", "echo", "a", { at: 6_001, type: "info", error: keyword("net-timeout") });
    const timeout = script.events.splice(-1);
    script.message(1_002, "n1", "n0", { type: "copy", msg_id: 1 });
    script.message(1_010, "n0", "n1", { type: "copy_ok", in_reply_to: 1 });
    const arrivedAt = (script.events.at(-1)?.at ?? 0) / 1e6;
    const lost = script.lost(arrivedAt, "n1", "n2", { type: "copy", msg_id: 2 });
    script.drop(1_020, lost);
    script.events.push(...timeout);
    script.message(7_000, "n3", "n1", { type: "copy", text: "b", msg_id: 1 });
    const line = '{"src":"n1","dest":"c4","body":{"type":"echo_ok","in_reply_to":1}}';
    script.fault(7_100, "n1", { fault: "late-reply", line, client: "c4", request: 1 });
    const story = check(script).findings[0]?.story;
    expect(story?.because).toContain('n1 had sent "copy" to n2, but the request was lost');
    expect(story?.steps.map(({ role }) => role)).toEqual(["request", "lost", "answer"]);
  });

  test("a late reply shows the request's wait in the network, if the node itself was in time", () => {
    const script = new Script();
    script.operation(1_000, 4, "n1", "echo", "a", { at: 6_001, type: "info", error: keyword("net-timeout") });
    const arrival = script.events.findIndex(({ kind }) => kind === "recv");
    script.events.splice(arrival, 1);
    script.events.splice(-1, 0, { kind: "recv", at: 1_850e6, id: 0 });
    const line = '{"src":"n1","dest":"c4","body":{"type":"echo_ok","in_reply_to":1}}';
    script.fault(6_200, "n1", { fault: "late-reply", line, client: "c4", request: 1 });
    expect(check(script).findings[0]?.story.because).toContain(
      "The request waited 850 ms in the network, and n1 replied 4.3 s after it arrived.",
    );
  });

  test("a reply to the wrong client is not delayedByLoad by a busy machine", () => {
    const script = new Script();
    script.message(50, "c0", "n1", { type: "init", msg_id: 1 });
    script.operation(100, 4, "n1", "echo", "a", { at: 5_101, type: "info", error: keyword("net-timeout") });
    const line = '{"src":"n1","dest":"c0","body":{"type":"echo_ok","in_reply_to":1}}';
    script.fault(102, "n1", { fault: "late-reply", line, client: "c0", request: 1 });
    const { findings } = checkNodeFaults(runOfEvents(script.events), {
      maelstromCompat: false,
      lateness: 1e8,
    });
    expect(findings.map(({ kind, story }) => [kind, story.headline])).toEqual([
      ["late-reply", "n1 sent c0 an echo_ok message, but c0 had not requested it."],
    ]);
  });

  test("a late reply is explained although the trace has only the beginning of its line", () => {
    const script = new Script();
    script.operation(1_000, 4, "n1", "echo", "a", { at: 6_001, type: "info", error: keyword("net-timeout") });
    const line = '{"src":"n1","dest":"c4","body":{"echo":"aaa… (9000 characters more)';
    script.fault(7_100, "n1", { fault: "late-reply", line, client: "c4", request: 1 });
    expect(check(script).findings[0]?.story.headline).toBe("n1 took 6.1 s to reply to an echo request.");
  });

  test("a late reply without in_reply_to names the client", () => {
    const script = new Script();
    script.fault(7_100, "n1", { fault: "late-reply", line: "{}", client: "c4", request: null });
    expect(check(script).findings[0]?.story.headline).toBe(
      "n1 replied to c4 after that client had disconnected.",
    );
  });

  test("a repeated fault is one per node, and counts the unrecorded ones", () => {
    const script = new Script();
    for (let at = 0; at < 5; at++) {
      script.fault(at, "n0", { fault: "not-json", line: `debug ${at}`, reason: "no" });
      script.fault(at, "n1", { fault: "not-json", line: `debug ${at}`, reason: "no" });
    }
    script.fault(90, "n0", { fault: "repeated", of: "not-json", count: 9_995 });
    const { findings } = check(script);
    expect(findings.map(({ node }) => node)).toStrictEqual(["n0", "n1"]);
    expect(findings[0]?.summary).toContain("There are 9999 more findings.");
    expect(findings[1]?.summary).toContain("There are 4 more findings.");
    expect(findings[0]?.details).toMatchObject([
      "stdout: debug 0",
      "at 0.001 s, stdout: debug 1",
      "at 0.002 s, stdout: debug 2",
      "at 0.003 s, stdout: debug 3",
    ]);
  });

  test("a fault is only a warning with --maelstrom-compat", () => {
    const script = new Script();
    script.fault(10, "n0", { fault: "not-json", line: "hello", reason: "no" });
    const verdict = checkNodeFaults(runOfEvents(script.events), { maelstromCompat: true });
    expect(verdict.valid).toBe(true);
    expect(verdict.findings).toMatchObject([{ kind: "not-json", severity: "warning" }]);
  });
});
