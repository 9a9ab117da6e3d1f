import { expect, test } from "vitest";
import { formatStory } from "../../test/format-story.ts";
import { echo, echoOk, runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";
import { verifyClaimsOf } from "../../test/proofs/verify-findings.ts";
import { tellUnheard } from "./unheard-answers.ts";

/** What is said of one answer to a client's request. */
function said(...answer: ScriptedMessage): readonly string[] {
  const run = runFromMessages(["c1", "n0", echo(1)], answer);
  const findings = tellUnheard(run);
  expect(verifyClaimsOf(findings, run.events)).toEqual([]);
  return findings.map(formatStory);
}

test("an answer whose in_reply_to is a string", () => {
  expect(said("n0", "c1", echoOk("1"))).toEqual([
    `n0 answered an echo request with in_reply_to as a string, "1".
It must be 1, the msg_id of the request. The client drops such an answer and keeps waiting.
0.000 request: c1 sends n0 "echo"
0.001 answer: n0 answers, in_reply_to "1" ✗ ←`,
  ]);
});

test("an answer that names its own number", () => {
  expect(said("n0", "c1", { ...echoOk(4), msg_id: 4 })[0]).toContain("4 is the msg_id of the answer itself.");
});

test.each<[what: string, answer: ScriptedMessage, headline: string]>([
  ["another number", ["n0", "c1", echoOk(7)], "n0 answered an echo request with the wrong in_reply_to, 7."],
  ["no number", ["n0", "c1", { type: "echo_ok" }], "n0 answered an echo request without in_reply_to."],
  ["another receiver", ["n0", "n0", echoOk(1)], "n0 sent c1's answer to n0."],
  [
    "src and dest as in the request",
    ["c1", "n0", echoOk(1)],
    "n0 answered an echo request without swapping src and dest.",
  ],
])("an answer with %s", (_, answer, headline) => {
  expect(said(...answer)[0]?.split("\n")[0]).toBe(headline);
});

test("each node is told once, with how often it did so and the messages", () => {
  const talk = Array.from({ length: 7 }, (_, i) => [
    ["c1", "n0", echo(i + 1)] as const,
    ["n0", "c1", { type: "echo_ok" }] as const,
  ]).flat();
  const findings = tellUnheard(runFromMessages(...talk, ["c2", "n1", echo(1)], ["n1", "c2", echoOk(null)]));
  expect(findings).toMatchObject([
    { kind: "unheard-answer", severity: "warning", node: "n0", at: 1_000_000, story: { count: 7 } },
    { node: "n1", messages: [14, 15], story: { count: 1 } },
  ]);
  expect(findings[0]?.details).toHaveLength(4);
  expect(findings[0]?.details[0]).toBe('message 1: {"src":"n0","dest":"c1","body":{"type":"echo_ok"}}');
});
