import { describe, expect, it } from "vitest";
import { summarizeLog } from "./log.ts";
import { parseEntryStart, parseLog } from "./log-entries.ts";

describe("parseEntryStart", () => {
  const at = Date.UTC(2023, 1, 25, 21, 15, 31, 337);

  it.each([
    ["jepsen.log", "2023-02-25 21:15:31,337{GMT}\tWARN\t[n1 stdout] maelstrom.process: Error!"],
    ["the console", "WARN [2023-02-25 21:15:31,337] n1 stdout - maelstrom.process Error!"],
  ])("reads the layout of %s", (_, line) => {
    const entry = { level: "WARN", thread: "n1 stdout", logger: "maelstrom.process", message: "Error!" };
    expect(parseEntryStart(line)).toEqual({ at, ...entry });
  });

  it("reads lines without a date", () => {
    expect(parseEntryStart("21:15:29.491 [main] INFO jepsen.cli - Test options:")).toEqual({
      at: null,
      level: "INFO",
      thread: "main",
      logger: "jepsen.cli",
      message: "Test options:",
    });
    expect(parseEntryStart("INFO\t[jepsen node n0] maelstrom.db: Setting up n0")).toMatchObject({ at: null });
  });

  it("keeps the tabs of an operation", () => {
    expect(
      parseEntryStart("INFO [2024-01-06 15:07:52,664] jepsen worker 0 - jepsen.util 0\t:invoke\t:read\tnil"),
    ).toMatchObject({ logger: "jepsen.util", message: "0\t:invoke\t:read\tnil" });
  });

  it.each(["", "lein run test -w echo", ' :nodes ["n0"]', "\tat clojure.lang.AFn.call(AFn.java:18)"])(
    "treats %j as a continuation line",
    (line) => {
      expect(parseEntryStart(line)).toBeNull();
    },
  );
});

describe("parseLog", () => {
  it("joins the lines of an entry, without the frames of a stack trace", () => {
    const log = `WARNING: abs already refers to: #'clojure.core/abs
2023-02-25 21:15:31,337{GMT}\tINFO\t[jepsen test runner] jepsen.core: Command line:
lein run test -w echo
2023-02-25 21:15:32,000{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!
java.io.IOException: Cannot run program "x"
\tat java.base/java.lang.ProcessBuilder.start(ProcessBuilder.java:1170)
\tat maelstrom.db$db$reify__16142.setup_BANG_(db.clj:34)
Caused by: java.io.IOException: error=2
\t... 31 common frames omitted
`;
    expect([...parseLog(log.split("\n"))].map(({ message }) => message)).toEqual([
      "Command line:\nlein run test -w echo",
      'Test crashed!\njava.io.IOException: Cannot run program "x"\nCaused by: java.io.IOException: error=2',
    ]);
  });
});

const start =
  "2023-02-25 21:15:30,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now";
const end = "2023-02-25 21:15:40,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Run complete, writing";
const frames =
  "\tat maelstrom.net$validate_msg.invokeStatic(net.clj:173)\n\tat clojure.lang.AFn.call(AFn.java:18)";

/** The log entry for an exception that kills the reader of n1's stdout, 1.5 s after the start. */
function readerFailure(exception: string): string {
  return `2023-02-25 21:15:31,500{GMT}\tWARN\t[n1 stdout] maelstrom.process: Error!\n${exception}\n${frames}`;
}

function crashed(exception: string): string {
  return `2023-02-25 21:15:41,000{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!\n${exception}\n${frames}`;
}

function summarize(...parts: readonly string[]) {
  return summarizeLog(parseLog(parts.join("\n").split("\n")));
}

describe("a node's fault", () => {
  it.each<[string, string, object]>([
    [
      "a line that is not JSON",
      "clojure.lang.ExceptionInfo: Node n1 printed a line to STDOUT which was not well-formed JSON:\ngot an echo\nDid you mean to encode this line as JSON? Or was this line intended for STDERR? See doc/protocol.md for more guidance.",
      { line: "got an echo" },
    ],
    ...["12:00:00.123 [main] INFO com.example.Node - started", "\tat Node.main(Node.java:3)", start].map(
      (line): [string, string, object] => [
        `the line ${JSON.stringify(line)}, which could be the log's own`,
        `clojure.lang.ExceptionInfo: Node n1 printed a line to STDOUT which was not well-formed JSON:\n${line}\nDid you mean`,
        { line },
      ],
    ),
    [
      "an empty line",
      "clojure.lang.ExceptionInfo: Malformed network message. Node n1 tried to send the following message via STDOUT:\n\n{:body {}}\n\nThis is malformed because:\n\n{:src missing-required-key}",
      { fault: { unquoted: "empty" } },
    ],
    [
      "a number",
      "java.lang.IllegalArgumentException: Don't know how to create ISeq from: java.lang.Integer\n\tat maelstrom.process$keywordize_keys_1.invokeStatic(process.clj:30)",
      { fault: { unquoted: "no-object" } },
    ],
    [
      "a message whose field names Maelstrom prints ambiguously",
      'java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{:id 7, :src "n1", :dest "n9", :body {:a b 1}}',
      { fault: { fault: "unknown-address", address: "n9" } },
    ],
    [
      "a late reply with such a field",
      'java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{:id 7, :src "n1", :dest "c9", :body {:a b 1, :in_reply_to 4}}',
      { fault: { fault: "late-reply", client: "c9", request: 4 } },
    ],
    [
      "a message that breaks the schema",
      'clojure.lang.ExceptionInfo: Malformed network message. Node n1 tried to send the following message via STDOUT:\n\n{:src "n1", :time 3,\n :dest "c2"}\n\nThis is malformed because:\n\n{:time disallowed-key}\n\nSee doc/protocol.md for more guidance.',
      { line: '{"src":"n1","time":3,"dest":"c2"}' },
    ],
    [
      "a reply to a client that has left",
      'java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{:id 71, :src "n1", :dest "c10", :body {:in_reply_to 1, :type "echo_ok"}}\n(get queues (:dest m))',
      {
        fault: {
          fault: "late-reply",
          client: "c10",
          line: '{"src":"n1","dest":"c10","body":{"in_reply_to":1,"type":"echo_ok"}}',
        },
      },
    ],
    [
      "a message to an unknown address",
      'java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{:id 7, :src "n1", :dest "n9", :body {:type "gossip"}}\n(get queues (:dest m))',
      { fault: { fault: "unknown-address", address: "n9" } },
    ],
    [
      "a message from an unknown address",
      'java.lang.AssertionError: Assert failed: Invalid source for message #maelstrom.net.message.Message{:id 7, :src "n77", :dest "c1", :body {:in_reply_to 1}}\n(get queues (:src m))',
      { fault: { fault: "unknown-address", address: "n77" } },
    ],
    [
      "a reply to a client that leaves at that moment",
      'clojure.lang.ExceptionInfo: No such node in network: "c1"',
      { fault: { fault: "late-reply", client: "c1" } },
    ],
    ["an unrecognised exception", "java.lang.NullPointerException: null", { fault: { unquoted: "unknown" } }],
  ])("is reported for %s", (_, exception, output) => {
    const { rejections, crash } = summarize(start, readerFailure(exception), end);
    expect(rejections).toMatchObject([{ node: "n1", at: 1.5e9, output }]);
    expect(crash).toBeNull();
  });

  it("is ignored during teardown", () => {
    expect(
      summarize(start, end, readerFailure("java.lang.AssertionError: Assert failed")).rejections,
    ).toEqual([]);
  });

  it("is not reported for a client's warning", () => {
    const other =
      "2023-02-25 21:15:31,500{GMT}\tWARN\t[jepsen worker 1] jepsen.generator.interpreter: Process 1 crashed";
    expect(summarize(start, other, end).rejections).toEqual([]);
  });
});

describe("a crashed test", () => {
  it("reports a node that exited, with its last output", () => {
    const text =
      "clojure.lang.ExceptionInfo: Node n1 crashed with exit status 3. Before crashing, it wrote to STDOUT:\n\n{}\n\nAnd to STDERR:\n\nstarting\nbye, giving up\n\nFull STDERR logs are available in store/echo/x/node-logs/n1.log";
    expect(summarize(start, end, crashed(text)).crash).toEqual({
      kind: "node-exited",
      node: "n1",
      status: 3,
      stdout: ["{}"],
      stderr: ["starting", "bye, giving up"],
    });
  });

  it("reports a node that exited without output", () => {
    const text =
      "clojure.lang.ExceptionInfo: Node n0 crashed with exit status 0. Before crashing, it wrote to STDOUT:\n\n\n\nAnd to STDERR:\n\n\n\nFull STDERR logs are available in store/echo/x/node-logs/n0.log";
    expect(summarize(crashed(text)).crash).toMatchObject({ node: "n0", status: 0, stdout: [], stderr: [] });
  });

  it("reports a node that did not reply to init", () => {
    const text =
      "clojure.lang.ExceptionInfo: Expected node n0 to respond to an init message, but node did not respond.";
    expect(summarize(crashed(text)).crash).toEqual({
      kind: "init-failed",
      node: "n0",
      reason: "Expected node n0 to respond to an init message, but node did not respond.",
    });
  });

  it.each([
    ["17", "error=2, No such file or directory"],
    ["25", "Exec failed, error: 2 (No such file or directory) "],
  ])("reports a program that Java %s could not start", (_, error) => {
    const launch = "INFO\t[jepsen node n0] maelstrom.process: launching echo []";
    const text = `java.io.IOException: Cannot run program "/home/me/echo" (in directory "/tmp"): ${error}`;
    expect(summarize(launch, crashed(text)).crash).toEqual({
      kind: "not-started",
      program: "/home/me/echo",
      errno: 2,
      reason: "No such file or directory",
    });
    // Without the launch line, the log could come from a Jepsen test other than Maelstrom.
    expect(summarize(crashed(text)).crash?.kind).toBe("other");
  });

  it("reports the first line of any other exception", () => {
    const text =
      "ERROR [2023-02-25 21:15:41,000] main - jepsen.cli Oh jeez, I'm sorry, Jepsen broke. Here's why:\njava.lang.OutOfMemoryError: Java heap space";
    expect(summarize(text).crash).toEqual({
      kind: "other",
      reason: "java.lang.OutOfMemoryError: Java heap space",
      details: [],
    });
  });
});

it("counts the operations beyond those that it keeps", () => {
  const logOperation = (text: string) => `INFO\t[jepsen worker 0] jepsen.util: 0\t${text}`;
  const value = `"${"x".repeat(2 ** 19)}"`;
  const call = [logOperation(`:invoke\t:echo\t${value}`), logOperation(`:ok\t:echo\t${value}`)];
  const failure = [logOperation(":invoke\t:echo\t1"), logOperation(":fail\t:echo\t1")];
  const { operations, operationCounts } = summarize(
    ...Array.from({ length: 6 }, () => call).flat(),
    ...failure,
  );
  expect(operations).toHaveLength(8);
  expect(operationCounts).toEqual({ invoke: 7, ok: 6, fail: 1, info: 0 });
});
