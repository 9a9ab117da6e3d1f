import { exceptionally, Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents, runOfHistory } from "@gossip-glomers/history";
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
      `process 0's reply to an echo request ${problem}`,
    ]);
  });
});
