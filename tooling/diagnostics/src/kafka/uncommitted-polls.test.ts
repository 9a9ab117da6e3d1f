import { expect, test } from "vitest";
import { LogRun } from "../../test/kafka/log-run.ts";
import { readRawTrace } from "../../test/proofs/raw-trace.ts";
import { verifySteps } from "../../test/proofs/steps.ts";
import { summarize } from "../../test/run-builder.ts";

const FIRST = { value: 1, offset: 0 };
const SECOND = { value: 2, offset: 1 };

test("a poll whose commit times out is not said to omit the record, or to be refused", () => {
  const run = new LogRun().send("n0", FIRST).poll("n0", [FIRST]).send("n0", SECOND);
  const findings = run.pollWithoutCommit("n0", [FIRST, SECOND]).poll("n0", [FIRST]).diagnose();
  const story = findings.find(({ kind }) => kind === "unseen")?.story;
  expect(story?.headline).toBe("Value 2 of key 7 was polled, but never with a successful commit.");
  expect(story?.steps.slice(-2).map(({ sentence }) => sentence)).toEqual([
    "n0 answers c6's poll from offset 0 with 2 at offset 1",
    "n0 gives no answer to the commit_offsets that followed",
  ]);
  const raw = readRawTrace(run.builder.events, () => []);
  expect(findings.flatMap((finding) => verifySteps(finding.story.steps, raw))).toEqual([]);
});

test("a handler that stopped replying leads the polls that failed afterwards", () => {
  const run = new LogRun().send("n0", FIRST).poll("n0", [FIRST]).send("n0", SECOND);
  const blocked = [3, 4, 5].map((value) => run.beginSend("n0", { value }));
  run.poll("n0", [FIRST]).builder.timeOut(...blocked);
  const findings = run.pollWithoutCommit("n0", [FIRST, SECOND]).poll("n0", [FIRST]).diagnose();
  expect(summarize(findings).slice(0, 2)).toEqual([
    expect.stringMatching(/^error unanswered: n0 never answered a send request by c6/),
    expect.stringMatching(/^error unseen: Value 2 of key 7 was polled, but never/),
  ]);
});

test("polls that never succeed are traced to their commits", () => {
  const findings = new LogRun().send("n0", FIRST).pollWithoutCommit("n0", [FIRST]).diagnose();
  expect(summarize(findings).join()).toContain(
    "n0 answered it, but the commit_offsets that followed timed out.",
  );
});
