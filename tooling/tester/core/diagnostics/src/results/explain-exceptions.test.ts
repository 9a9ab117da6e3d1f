import { exceptionally, Script } from "@gossip-glomers/checkers/testing";
import { type Operation, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkExceptions } from "../../test/checkers-with-findings.ts";

describe("checkExceptions", () => {
  test("an error is told as what the node answered, not as a malformed reply", () => {
    const script = new Script();
    const message = "crash (13): no such file";
    script.operation(0, 0, "n0", "add", 3, {
      at: 5,
      type: "info",
      exception: { class: "clojure.lang.ExceptionInfo", message },
      reply: { type: "error", code: 13, text: "no such file", in_reply_to: 1 },
    });
    const [finding] = checkExceptions(runOfEvents(script.events)).findings;
    expect(finding?.story.headline).toBe("n0 replied to an add request with error 13, crash: no such file.");
    expect(finding?.story.steps.at(-1)?.sentence).toBe("n0 returns error 13, crash: no such file");
  });

  test("says nothing where there are none", () => {
    expect(checkExceptions(runOfEvents([])).findings).toStrictEqual([]);
  });

  test("a read without an answer counts for itself, not with the adds", () => {
    const script = new Script();
    const exception = { class: "Timeout", message: "timed out" };
    for (const [step, f] of ["read", "add", "add"].entries())
      script.operation(step * 10, 0, "n0", f, 3, { at: step * 10 + 5, type: "info", exception });
    const { findings } = checkExceptions(runOfEvents(script.events));
    expect(findings.map(({ story }) => story.count)).toEqual([1, 2]);
  });

  test.each([
    ["{:extra disallowed-key}", `has an unexpected field, "extra".`],
    ["{:id missing-required-key}", `is missing the field "id".`],
    ['{:value (not (integer? "3"))}', `has an invalid value in "value".`],
    ["something else", "does not match its schema."],
  ])("reads the reason from Maelstrom's exception if there is no trace: %s", (reason, problem) => {
    const { history } = runOfEvents(
      exceptionally([`Malformed RPC response. This is malformed because ${reason}`]).events,
    );
    const { findings } = checkExceptions(runOfHistory(history));
    expect(findings.map(({ story }) => story.headline)).toEqual([
      `The cluster's reply to an echo request ${problem}`,
    ]);
  });
});

describe("in a history without a trace", () => {
  /** Explains one call for each exception. Each call has its own process, as after a crash in Jepsen. */
  function explain(f: string, exceptions: readonly NonNullable<Operation["exception"]>[]) {
    const script = new Script();
    for (const [process, exception] of exceptions.entries())
      script.operation(process * 10, process, "n0", f, 3, { at: process * 10 + 5, type: "info", exception });
    const { history } = runOfEvents(script.events);
    return checkExceptions(runOfHistory(history)).findings.map(({ story }) => story);
  }

  function rejectReply(request: string, reply: string, reason: string) {
    const message =
      `Malformed RPC response. Maelstrom sent node n0 the following request:\n\n${request}\n\n` +
      `And expected a response of the form:\n\n{}\n\n... but instead received\n\n${reply}\n\n` +
      `This is malformed because:\n\n${reason}\n\nSee doc/protocol.md for more guidance.`;
    return { class: "clojure.lang.ExceptionInfo", message };
  }

  test("exceptions are grouped by class, and one without a message is named", () => {
    const silent = { class: "java.lang.IllegalStateException", message: "" };
    const lost = { class: "java.io.IOException", message: "connection lost." };
    const headline = "A cas request ended with an error that this workload does not expect.";
    expect(explain("cas", [silent, lost, silent, silent])).toMatchObject([
      { headline, because: "The client threw java.lang.IllegalStateException.", count: 3 },
      { headline, because: "Connection lost.", count: 1 },
    ]);
  });

  test("a timeout is not blamed on the client's process", () => {
    const [story] = explain("add", [{ class: "clojure.lang.ExceptionInfo", message: "Client read timeout" }]);
    expect(story?.headline).toMatch(/^The cluster did not reply to an add request/);
  });

  test.each([
    ["echo", "echo", '{:type (not (= "echo_ok" "echo"))}'],
    ["assign", "list_committed_offsets", "{:offsets missing-required-key}"],
  ])("a reply of the wrong type to %s is shown beside the right type", (f, type, reason) => {
    const [story] = explain(f, [rejectReply(`{:type "${type}"}`, `{:type "${type}"}`, reason)]);
    expect(story?.headline).toContain(`has the wrong type: expected "${type}_ok", got "${type}".`);
    expect(story?.because).not.toContain("exactly the fields");
  });

  test.each([
    ['{:value (not (integer? "3"))}', false],
    ["{:value disallowed-key}", true],
  ])("the advice on fields is given only if a field is missing or extra: %s", (reason, isGiven) => {
    const [story] = explain("read", [rejectReply('{:type "read"}', '{:type "read_ok", :value "3"}', reason)]);
    expect(story?.because.includes("exactly the fields")).toBe(isGiven);
  });
});
