import { Script, sequentialHistory } from "@gossip-glomers/checkers/testing";
import { keyword, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkEcho } from "../../test/checkers-with-findings.ts";
import { formatStory } from "../../test/format-story.ts";

const echoOk = (text: string) => ({ type: "echo_ok", echo: text, in_reply_to: 1 });

describe("checkEcho", () => {
  test("accepts correct echoes and operations of unknown outcome", () => {
    const run = runOfHistory(
      sequentialHistory([
        ["echo", "a", "ok", echoOk("a")],
        ["echo", "b", "info", "b"],
      ]),
    );
    expect(checkEcho(run).findings).toStrictEqual([]);
  });

  test("names node, client, messages and times of a wrong echo", () => {
    const script = new Script();
    script.operation(100, 4, "n0", "echo", "Please echo 1", {
      at: 105,
      type: "ok",
      value: echoOk("Please echo 1"),
      reply: echoOk("Please echo 1"),
    });
    script.operation(200, 4, "n0", "echo", "Please echo 2", {
      at: 207,
      type: "ok",
      value: echoOk("Please echo 2!"),
      reply: echoOk("Please echo 2!"),
    });
    const verdict = checkEcho(runOfEvents(script.events));
    expect(verdict).toMatchObject({
      valid: false,
      findings: [
        {
          kind: "echo-mismatch",
          severity: "error",
          at: 207_000_000,
          node: "n0",
          operations: [2, 3],
          messages: [2, 3],
          details: [],
        },
      ],
    });
    expect(verdict.findings.map(formatStory)).toEqual([
      `Wrong echo from n0: expected "Please echo 2", got "Please echo 2!".
0.200 request: c4 asks n0 to echo "Please echo 2"
0.206 answer: n0 echoes "Please echo 2!" ✗ ←`,
    ]);
  });

  test("explains why a refusal counts as wrong", () => {
    const script = new Script();
    const error = [keyword("temporarily-unavailable"), "try later"];
    script.operation(0, 0, "n1", "echo", "a", { at: 3, type: "fail", error });
    const { valid, findings } = checkEcho(runOfEvents(script.events));
    expect(valid).toBe(false);
    expect(findings.map(({ story }) => [story.headline, story.because])).toEqual([
      ['n1 failed to echo "a".', 'It returned the error "try later". An error does not count as an echo.'],
    ]);
  });

  test("groups ten thousand wrong echoes into one finding", () => {
    const script = new Script();
    for (let number = 0; number < 10_000; number++) {
      const wrong = echoOk("x");
      script.operation(number * 10, number % 2, `n${number % 2}`, "echo", `${number}`, {
        at: number * 10 + 5,
        type: "ok",
        value: wrong,
        reply: wrong,
      });
    }
    const { findings } = checkEcho(runOfEvents(script.events));
    expect(findings).toMatchObject([{ kind: "echo-mismatch", node: "n0", story: { count: 10_000 } }]);
    expect(findings[0]?.operations).toHaveLength(8);
  });
});
