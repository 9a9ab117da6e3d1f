import { checkSetFull } from "@gossip-glomers/checkers";
import type { TimerOrigin } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";

/** n0 logs `stderr` and exits. */
function exit(
  run: RunBuilder,
  stderr: readonly string[],
  { stdout = [], timer }: { stdout?: readonly string[]; timer?: TimerOrigin } = {},
): void {
  run.log("n0", ...stderr);
  run
    .wait(1)
    .fault("n0", { fault: "exited", code: 1, signal: null, stdout, stderr, ...(timer && { timer }) });
}

function explain(run: RunBuilder) {
  const [finding] = run.diagnose(checkSetFull);
  return { text: finding?.summary, messages: finding?.story.steps.flatMap(({ message }) => message ?? []) };
}

/** The stderr of a Go program that panics. */
function panic(error: string, { frame = "main.main.func1()", file = "/me/main.go" } = {}): readonly string[] {
  return [error, "goroutine 7 [running]:", frame, `\t${file}:12 +0x1f`];
}

test("the message that the last log line quotes is the fatal one, even if others arrived later", () => {
  const run = new RunBuilder();
  run.send("n0", "n1", { type: "share", message: 1 });
  // The request has no msg_id. Go reads a missing number as 0, so n1 replies to a message 0 that n0 never
  // sent.
  const reply = run.send("n1", "n0", { type: "share_ok", in_reply_to: 0 });
  run.send("n2", "n0", { type: "share", message: 2 });
  exit(run, [
    `2030/01/01 00:00:00 No handler for {"id":${reply},"src":"n1","dest":"n0","body":{"type":"share_ok"}}`,
  ]);
  expect(explain(run)).toEqual({
    text: 'n0 exited: it has no handler for "share_ok". It had received a share_ok message from n1.',
    messages: [reply - 1, reply],
  });
});

test("a message without a type is named, and the exit leads its error on stdout", () => {
  const run = new RunBuilder();
  const id = run.send("n1", "n0", { msg_id: 1 });
  const line = `fatal: No handler for {"id":${id},"src":"n1","dest":"n0","body":{"msg_id":1}}`;
  run.fault("n0", { fault: "not-json", line, reason: "" });
  exit(run, ["got a message"], { stdout: [line] });
  expect(explain(run).text).toMatch(
    /^n0 exited: it has no handler for a message without a type\. n1 sent it/,
  );
  expect(run.diagnose(checkSetFull).map(({ kind }) => kind)).toEqual(["exited", "not-json"]);
});

test("among open requests, the one whose handler is in the frame is shown, whatever the folder's name", () => {
  const run = new RunBuilder();
  run.callBroadcast("n0", 1);
  const read = run.call("n0", { type: "read" });
  run.callBroadcast("n0", 2);
  // The folder is named `broadcast`, but the report must not take that as a hint.
  const crashSite = { frame: "main.(*server).handleRead()", file: "/me/broadcast/main.go" };
  exit(run, panic("fatal error: concurrent map read and map write", crashSite));
  const { text, messages } = explain(run);
  expect(text).toContain("It had not replied to a read message from c1 yet. Handlers run concurrently");
  expect(messages).toEqual([read.request]);
});

test("a message that arrived after the error was logged is not blamed", () => {
  const run = new RunBuilder();
  const stderr = panic("panic: interface conversion: interface {} is nil, not []interface {}");
  run.send("n1", "n0", { type: "sync", values: null });
  run.log("n0", ...stderr);
  run.wait(5).send("n2", "n0", { type: "ping" });
  run.fault("n0", { fault: "exited", code: 2, signal: null, stdout: [], stderr });
  expect(explain(run).text).toContain("It had received a sync message from n1.");
});

const TRACEBACK = ["Traceback:", '  File "/me/node.py", line 9, in run', "KeyError: 4"];

/** n1 replies once, logs `TRACEBACK`, and never replies again, although its process keeps running. */
function runWithDeadMainLoop(): RunBuilder {
  const run = new RunBuilder();
  run.reply(run.callBroadcast("n1", 1), { type: "broadcast_ok" });
  run.wait(10).log("n1", ...TRACEBACK);
  run.timeOut(run.wait(500).call("n1", { type: "read" }));
  return run;
}

test("an error that a node logged before it fell silent is quoted", () => {
  expect(explain(runWithDeadMainLoop()).text).toContain(
    'After its last reply, n1 wrote to stderr: "KeyError: 4". The error occurred at node.py:9.',
  );
});

test("an exit leads the silence of another node", () => {
  const run = runWithDeadMainLoop();
  exit(run, TRACEBACK);
  expect(run.diagnose(checkSetFull).map(({ kind }) => kind)).toEqual(["exited", "unresponsive"]);
});

test("a reply that arrived in the instant of the error is shown, with its request", () => {
  const run = new RunBuilder();
  run.send("n0", "lin-kv", { type: "read", key: "a", msg_id: 1 });
  run.send("lin-kv", "n0", { type: "error", code: 20, in_reply_to: 1 });
  run.call("n0", { type: "broadcast", message: 1 }, 1);
  run.send("n0", "lin-kv", { type: "read", key: "a", msg_id: 2 });
  const latest = run.send("lin-kv", "n0", { type: "read_ok", value: [1], in_reply_to: 2 });
  exit(run, panic("panic: not a number"));
  expect(explain(run).messages).toEqual([latest - 1, latest]);
});

test("the error of a timer is not put down to a message of the same instant", () => {
  const run = new RunBuilder();
  run.send("n1", "n0", { type: "share" });
  exit(run, ["Error: boom", "    at node.js:3:1"], { timer: { age: 1e6, lines: [] } });
  expect(explain(run).messages).toEqual([]);
});

test.each([
  ["RpcError: key does not exist", true],
  ["TypeError: key does not exist is not a function", false],
  ["Error: no quorum", false],
])("an error reply is said to be uncaught only if the node's error repeats it: %s", (error, isUncaught) => {
  const run = new RunBuilder();
  run.send("n0", "lin-kv", { type: "cas", key: "a", from: 0, to: 1, msg_id: 1 });
  run.send("lin-kv", "n0", { type: "error", code: 20, text: "key does not exist", in_reply_to: 1 });
  exit(run, [error, "    at rpc (maelstrom.ts:61:37)"]);
  const sentence = "The error comes from a cas message that it sent to lin-kv, and nothing caught it.";
  expect(explain(run).text?.endsWith(sentence)).toBe(isUncaught);
});

test("a peer's message is not said to await an answer, although it has a msg_id", () => {
  const run = new RunBuilder();
  run.send("n1", "n0", { type: "broadcast_ok", msg_id: 1 });
  exit(run, panic("panic: boom"));
  expect(explain(run).text).toContain("It had received a broadcast_ok message from n1.");
});
