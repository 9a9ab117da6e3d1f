import { runOfEvents, type TraceEvent } from "@gossip-glomers/history";
import { SetupError } from "@gossip-glomers/simulator";
import { expect, test } from "vitest";
import { explainCrash, mayBeSlowStart } from "./crash-reason.ts";

const INIT_TIMEOUT = { node: "n0", problem: "timeout", type: "init", msgId: 1 } as const;
const error = new SetupError(INIT_TIMEOUT, "did not reply to init within 10 s", []);

const init = { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] };
const initRequest: readonly TraceEvent[] = [
  { kind: "send", at: 0, id: 0, src: "c0", dest: "n0", body: init },
  { kind: "recv", at: 0, id: 0 },
];

test("an init_ok without in_reply_to is reported instead of the timeout", () => {
  const run = runOfEvents([
    ...initRequest,
    { kind: "send", at: 1_000_000, id: 1, src: "n0", dest: "c0", body: { type: "init_ok" } },
    { kind: "recv", at: 1_000_000, id: 1 },
  ]);
  expect(explainCrash(error, run)).toMatch(
    /^n0 answered an init request without in_reply_to\. .*\nIt wrote nothing to stderr\.\nReply to init with .*$/,
  );
});

test("a node that printed nothing is told that it must flush stdout", () => {
  expect(explainCrash(error, runOfEvents(initRequest))).toMatch(
    /^n0 did not reply to init within 10 s\nNo whole line came from its stdout\. .* newline, and flush stdout\.\nIt wrote/,
  );
});

test("a process whose log has an exception from our library gets no advice on its output", () => {
  const explain = (line: string) =>
    explainCrash(error, runOfEvents([...initRequest, { kind: "log", at: 1, node: "n0", line }]));
  expect(explain("ERROR Uncaught exception; the node keeps running: TypeError: no")).not.toContain("flush");
  expect(explain("starting")).toContain("and flush it.");
});

test("a request that a service ignored during init is shown with its JSON, in place of general advice", () => {
  const body = { type: "put", msg_id: 1, key: "sum", value: 0 };
  const run = runOfEvents([
    ...initRequest,
    { kind: "send", at: 1, id: 1, src: "n0", dest: "seq-kv", body },
    { kind: "recv", at: 1, id: 1 },
  ]);
  const reason = explainCrash(error, run);
  expect(reason).toMatch(/^n0 sent seq-kv a request of the unknown type "put"/);
  expect(reason).toContain('expected: {"type":"write","msg_id":1,"key":"sum","value":0}');
  expect(reason).not.toContain("Reply to init");
  expect(mayBeSlowStart(error, run)).toBe(false);
});

test("an error that no node caused is reported unchanged", () => {
  expect(explainCrash(new Error("the disk is full"), runOfEvents([]))).toBe("the disk is full");
});

test("the node's protocol violations are followed by the tail of its stderr", () => {
  const lines = Array.from({ length: 40 }, (_, index) => `line ${index}`);
  const fault = { fault: "not-json", line: "hello", reason: "it is not" } as const;
  const run = runOfEvents([
    ...initRequest,
    ...lines.map((line) => ({ kind: "log", at: 1, node: "n0", line }) as const),
    { kind: "fault", at: 2, node: "n0", fault },
  ]);
  const [, violation, stderr, first] = explainCrash(error, run).split("\n");
  expect(violation).toMatch(/^n0 printed text to stdout/);
  expect([stderr, first]).toEqual(["Its last output on stderr:", "  line 8"]);
  expect(explainCrash(error, run, { isBrief: true })).toContain("stderr:\n  line 36\n");
});

test("names only the missing newline, and does not blame the machine for it", () => {
  const unfinished = new SetupError({ ...INIT_TIMEOUT, hasUnfinishedLine: true }, "did not reply", [
    "No newline.",
  ]);
  const run = runOfEvents(initRequest);
  expect(explainCrash(unfinished, run)).not.toMatch(/No whole line|flush/);
  expect(mayBeSlowStart(unfinished, run)).toBe(false);
  expect(mayBeSlowStart(error, run)).toBe(true);
});

test("a node that exits for no known reason is told where nodes run", () => {
  const exit = new SetupError({ node: "n0", problem: "exit" }, "exited", []);
  expect(explainCrash(exit, runOfEvents([]))).toContain("temporary directory, where nodes run");
});

test("a reply of the wrong type is told the right one, and nothing about in_reply_to", () => {
  const wrongType = new SetupError(
    { ...INIT_TIMEOUT, problem: "wrong-type", type: "topology" },
    "failed",
    [],
  );
  const reason = explainCrash(wrongType, runOfEvents([]));
  expect(reason).toContain("a reply of the type topology_ok");
  expect(reason).not.toContain("in_reply_to");
});

test("an exception that has left the node running is named in place of advice on its output", () => {
  const stderr = [
    "Traceback (most recent call last):",
    '  File "/me/node.py", line 4, in handle',
    "KeyError: 3",
  ];
  const logs = stderr.map((line) => ({ kind: "log", at: 1, node: "n0", line }) as const);
  const reason = explainCrash(error, runOfEvents([...initRequest, ...logs]));
  expect(reason).toMatch(/n0 logged .*KeyError: 3.*node\.py:4/);
  expect(reason).not.toContain("flush");
});

test("names the author's frame of a crash at startup, and does not blame the machine for it", () => {
  const stderr = [
    "Traceback (most recent call last):",
    '  File "/me/node.py", line 4, in <module>',
    "KeyError: 3",
  ];
  const fault = { fault: "exited", code: 1, signal: null, stdout: [], stderr } as const;
  const run = runOfEvents([{ kind: "fault", at: 0, node: "n0", fault }]);
  const error = new SetupError({ node: "n0", problem: "exit" }, "exited", []);
  expect(explainCrash(error, run)).toContain('"KeyError: 3". The error arose at node.py:4.');
  expect(mayBeSlowStart(error, run)).toBe(false);
});

test("leads with the deadlock of the peer for which a node waits, in place of general advice", () => {
  const lock = (line: number) => {
    const source = { file: "main.go", line, text: "mu.Lock()" };
    return { age: 0, goroutine: 8, isRead: false, message: 1, mutex: "mu", source };
  };
  const waits = [{ blocker: lock(29), waiter: lock(16), isQueued: false }];
  const run = runOfEvents([
    ...initRequest,
    { kind: "send", at: 0, id: 1, src: "n0", dest: "n1", body: { type: "join", msg_id: 1 } },
    { kind: "recv", at: 0, id: 1 },
    { kind: "fault", at: 0, node: "n1", fault: { fault: "deadlock", cause: "cycle", waits } },
  ]);
  expect(explainCrash(error, run).split("\n")).toEqual([
    expect.stringMatching(
      /^Deadlock in n1: main.go:16 waits for mu, which its goroutine locked at main.go:29/,
    ),
    expect.any(String),
    "n0 did not reply to init within 10 s",
    'n0 had sent "join" to n1, which did not answer in time.',
    "It wrote nothing to stderr.",
  ]);
});
