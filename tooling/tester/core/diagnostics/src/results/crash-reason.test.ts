import { mayBeSlowStart, type RunError } from "@gossip-glomers/checkers";
import { runOfEvents, type SetupFailure, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { regex, toPattern } from "../../test/patterns.ts";
import { adviseOnImport } from "../crashes/launch-advice.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { explainCrash } from "./crash-reason.ts";

function createSetupError(
  setupFailure: SetupFailure,
  description: string,
  hints: readonly string[],
): RunError {
  const message = [`${setupFailure.node} ${description}`, ...hints].join("\n");
  return { name: "SetupError", message, setupFailure };
}

const INIT_TIMEOUT = { node: "n0", problem: "timeout", type: "init", msgId: 1 } as const;
const error = createSetupError(INIT_TIMEOUT, "did not reply to init within 10 s", []);

const NO_OUTPUT = render(phrase("no-line-on-stdout"));
const REPLY_ADVICE = render(phrase("advice-reply-to-setup", { type: "init", msgId: 1 }));
const OUTPUT_ADVICE = regex`${[NO_OUTPUT, REPLY_ADVICE]}`;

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
  const headline = phrase("in-reply-to-missing", { node: "n0", type: "init" });
  expect(explainCrash(error, run)).toMatch(
    regex`^${headline} .*\nIt wrote nothing to stderr\.\n${REPLY_ADVICE}$`,
  );
});

test("a node that printed nothing is told that it must flush stdout", () => {
  expect(explainCrash(error, runOfEvents(initRequest))).toMatch(
    regex`^n0 did not reply to init within 10 s\n${NO_OUTPUT}\nIt wrote`,
  );
});

test.each([
  ["before", true],
  ["after", false],
])("a node that exits %s topology is sent is told that it had not received it: %s", (_, isMissed) => {
  const fault = { fault: "exited", code: 2, signal: null, stdout: [], stderr: [] } as const;
  const exit: TraceEvent = { kind: "fault", at: 0, node: "n0", fault };
  const topology: readonly TraceEvent[] = [
    { kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body: { type: "topology", msg_id: 1 } },
    { kind: "recv", at: 0, id: 1 },
  ];
  const run = runOfEvents([...initRequest, ...(isMissed ? [exit, ...topology] : [...topology, exit])]);
  const reason = explainCrash(createSetupError({ node: "n0", problem: "exit" }, "exited", []), run);
  const sentence = render(phrase("exited-before-setup-message", { node: "n0", type: "topology" }));
  expect(reason.includes(sentence)).toBe(isMissed);
});

test("a process whose log has an exception from our library gets no advice on its output", () => {
  const explain = (line: string) =>
    explainCrash(error, runOfEvents([...initRequest, { kind: "log", at: 1, node: "n0", line }]));
  expect(explain("ERROR Uncaught exception; the node keeps running: TypeError: no")).not.toMatch(
    OUTPUT_ADVICE,
  );
  expect(explain("starting")).toContain(REPLY_ADVICE);
});

test("a request that a service ignored during init is shown with its JSON, in place of general advice", () => {
  const body = { type: "put", msg_id: 1, key: "sum", value: 0 };
  const run = runOfEvents([
    ...initRequest,
    { kind: "send", at: 1, id: 1, src: "n0", dest: "seq-kv", body },
    { kind: "recv", at: 1, id: 1 },
  ]);
  const reason = explainCrash(error, run);
  const headline = phrase("service-type-unknown", { node: "n0", service: "seq-kv", type: "put" });
  expect(reason).toMatch(regex`^${headline}`);
  expect(reason).toContain(
    render(phrase("detail-expected-reply", { text: '{"type":"write","msg_id":1,"key":"sum","value":0}' })),
  );
  expect(reason).not.toContain(REPLY_ADVICE);
  expect(mayBeSlowStart(error, run)).toBe(false);
});

test("an error that no node caused is reported unchanged", () => {
  expect(explainCrash({ name: "Error", message: "the disk is full" }, runOfEvents([]))).toBe(
    "the disk is full",
  );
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
  expect(violation).toMatch(regex`^${phrase("stdout-has-text", { node: "n0" })}`);
  expect([stderr, first]).toEqual(["Its last output on stderr:", "  line 8"]);
  expect(explainCrash(error, run, { isBrief: true })).toContain("stderr:\n  line 36\n");
});

test("names only the missing newline, and does not blame the machine for it", () => {
  const unfinished = createSetupError({ ...INIT_TIMEOUT, hasUnfinishedLine: true }, "did not reply", [
    "No newline.",
  ]);
  const run = runOfEvents(initRequest);
  expect(explainCrash(unfinished, run)).not.toMatch(OUTPUT_ADVICE);
  expect(mayBeSlowStart(unfinished, run)).toBe(false);
  expect(mayBeSlowStart(error, run)).toBe(true);
});

test("a node that exits with 0 is told to keep running", () => {
  const fault = { fault: "exited", code: 0, signal: null, stdout: [], stderr: [] } as const;
  const run = runOfEvents([{ kind: "fault", at: 0, node: "n0", fault }]);
  const exit = createSetupError({ node: "n0", problem: "exit" }, "exited", []);
  expect(explainCrash(exit, run)).toContain(render(phrase("advice-run-until-killed")));
});

test("a reply of the wrong type is told the right one, and nothing about in_reply_to", () => {
  const wrongType = createSetupError(
    { ...INIT_TIMEOUT, problem: "wrong-type", type: "topology" },
    "failed",
    [],
  );
  const reason = explainCrash(wrongType, runOfEvents([]));
  expect(reason).toContain(render(phrase("advice-setup-reply-type", { type: "topology" })));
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
  const frame = { file: "node.py", line: 4 };
  expect(reason).toMatch(
    toPattern(phrase("error-logged", { nodes: ["n0"], text: "KeyError: 3", count: 1, frame })),
  );
  expect(reason).not.toMatch(OUTPUT_ADVICE);
});

test("names the user's frame of a crash at startup, and does not blame the machine for it", () => {
  const stderr = [
    "Traceback (most recent call last):",
    '  File "/me/node.py", line 4, in <module>',
    "KeyError: 3",
  ];
  const fault = { fault: "exited", code: 1, signal: null, stdout: [], stderr } as const;
  const run = runOfEvents([{ kind: "fault", at: 0, node: "n0", fault }]);
  const error = createSetupError({ node: "n0", problem: "exit" }, "exited", []);
  expect(explainCrash(error, run)).toMatch(
    toPattern('"KeyError: 3"', phrase("raised-at", { node: "n0", file: "node.py", line: 4 })),
  );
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
  const deadlock = phrase("locked-twice", {
    node: "n1",
    mutex: "mu",
    waitLine: "main.go:16",
    lockLine: "main.go:29",
  });
  expect(explainCrash(error, run).split("\n")).toEqual([
    expect.stringMatching(regex`^${deadlock}`),
    expect.any(String),
    "n0 did not reply to init within 10 s",
    render(
      phrase("call-unanswered", {
        node: "n0",
        type: "join",
        callee: "n1",
        outcome: "no-reply",
        reason: null,
      }),
    ),
    "It wrote nothing to stderr.",
  ]);
});

test.each([
  [
    "envelope-invalid",
    {
      fault: "malformed-message",
      line: '{"src":null,"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}',
      reason: "it is invalid",
    },
  ],
  [
    "message-not-json",
    {
      fault: "not-json",
      line: "{'src': 'n0', 'dest': 'c0', 'body': {'type': 'init_ok', 'in_reply_to': 1}}",
      reason: "it is invalid",
    },
  ],
] as const)("an invalid reply to init is quoted instead of the timeout and its advice: %s", (id, fault) => {
  const run = runOfEvents([...initRequest, { kind: "fault", at: 1, node: "n0", fault }]);
  expect(explainCrash(error, run).split("\n")).toEqual([
    render(phrase(id, { node: "n0" })),
    expect.stringContaining("It is invalid"),
    `  stdout: ${fault.line}`,
  ]);
});

test("a log line that mentions init_ok is not taken for the reply", () => {
  const fault = { fault: "not-json", line: "sending type init_ok", reason: "it is not" } as const;
  const run = runOfEvents([...initRequest, { kind: "fault", at: 1, node: "n0", fault }]);
  expect(explainCrash(error, run)).toMatch(/^n0 did not reply to init/);
});

test.each([
  ["linKv", "The requested module 'glomers' does not provide an export named 'linKv'"],
  ["seqKv", "The requested module 'glomers' does not provide an export named 'seqKv'"],
])("a wrong import of %s gets the name of the right package", (name, error) => {
  expect(adviseOnImport(error)).toContain(`Import ${name} from "@gossip-glomers/kv-client"`);
});

test("another missing export gets no advice", () => {
  expect(adviseOnImport("does not provide an export named 'sever'")).toBeNull();
});
