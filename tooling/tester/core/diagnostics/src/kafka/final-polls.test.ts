import { expect, test } from "vitest";
import { type LogEntry, LogRun } from "../../test/kafka/log-run.ts";
import { summarize } from "../../test/run-builder.ts";

const FIRST = { value: 5, offset: 0 };
const SECOND = { value: 6, offset: 1 };

/** n0 acknowledges and returns two records. The final consumer at n1 then gets these answers. */
function consumeAtPeer(...answers: readonly (readonly LogEntry[])[]): readonly string[] {
  const run = new LogRun().send("n0", FIRST).send("n0", SECOND).poll("n0", [FIRST, SECOND]);
  return summarize(run.pollFromBeginning("n1", answers).diagnose());
}

const SIX_EMPTY_POLLS = Array.from({ length: 6 }, () => []);

test("rejects a node whose final polls stall before an acknowledged record", () => {
  expect(consumeAtPeer([FIRST], ...SIX_EMPTY_POLLS)).toEqual([
    "error stale-poll: Value 6 of key 7 was acknowledged, but is missing from the final polls on n1. The nodes " +
      "exchanged no messages, yet n1 returned value 5 of key 7, which was written at another node. " +
      "So they appear to share data in a way that the test cannot see.",
    expect.stringMatching(/^warning verdicts-differ/),
  ]);
});

test("rejects a node whose final polls begin after an acknowledged record", () => {
  expect(consumeAtPeer([SECOND])[0]).toMatch(/^error stale-poll: Value 5 of key 7 .* final polls on n1/);
});

test("accepts a node that catches up, however late", () => {
  expect(consumeAtPeer(...SIX_EMPTY_POLLS, [FIRST, SECOND])).toEqual([]);
});

test("accepts a consumer that was still getting records when the run ended", () => {
  expect(consumeAtPeer(...SIX_EMPTY_POLLS, [FIRST], [])).toEqual([]);
});

test.each([
  ["new messages", [[FIRST], [SECOND]], true],
  ["nothing", [[FIRST, SECOND], []], false],
  ["old messages", [[FIRST, SECOND], [SECOND]], false],
])("if the last poll returns %s, says whether the final polls ran out of time", (_, answers, hasRunOut) => {
  const run = new LogRun().send("n0", FIRST).send("n0", SECOND).send("n0", { value: 7, offset: 2 });
  const findings = run.pollFromBeginning("n0", answers).diagnose();
  const ids = findings.flatMap(({ story }) => story.phrases.because.map(({ id }) => id));
  expect(findings[0]?.severity).toBe("error");
  expect(ids.includes("final-polls-ran-out")).toBe(hasRunOut);
});
