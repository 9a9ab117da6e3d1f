import { expect, test } from "vitest";
import { formatStory } from "../../test/format-story.ts";
import { echo, echoOk, runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { explainUnmatchedReplies } from "./explain-unmatched-replies.ts";

/** Returns the verified stories about one reply to an echo request. */
function explain(...reply: ScriptedMessage): readonly string[] {
  const run = runFromMessages(["c1", "n0", echo(1)], reply);
  const findings = explainUnmatchedReplies(run);
  expect(verifyFactsOf(findings, run.events)).toEqual([]);
  return findings.map(formatStory);
}

test("quotes an in_reply_to that is a string, and names the right one", () => {
  expect(explain("n0", "c1", echoOk("1"))).toEqual([
    `n0 replied to an echo request with in_reply_to as a string, "1".
It must be 1, the msg_id of the request. The client drops such a reply and keeps waiting.
0.000 request: c1 sends "echo" to n0
0.001 answer: n0 replies with in_reply_to "1" ✗ ←`,
  ]);
});

test.each<[what: string, reply: ScriptedMessage, headline: string]>([
  ["another number", ["n0", "c1", echoOk(7)], "n0 replied to an echo request with the wrong in_reply_to, 7."],
  ["no number", ["n0", "c1", { type: "echo_ok" }], "n0 replied to an echo request without in_reply_to."],
  ["another receiver", ["n0", "n0", echoOk(1)], "n0 sent the reply for c1 to n0 instead."],
  [
    "src and dest as in the request",
    ["c1", "n0", echoOk(1)],
    "n0 replied to an echo request without swapping src and dest.",
  ],
])("names the mistake of a reply with %s", (_, reply, headline) => {
  expect(explain(...reply)[0]?.split("\n")[0]).toBe(headline);
});

test("does not say that the client wrote a reply that has the addresses of its request", () => {
  expect(explain("c1", "n0", echoOk(null))[0]).toContain("n0 replies to n0 with in_reply_to null");
});

test("gives one warning for each node, with a count and the first messages", () => {
  const messages = Array.from({ length: 7 }, (_, i) => [
    ["c1", "n0", echo(i + 1)] as const,
    ["n0", "c1", { type: "echo_ok" }] as const,
  ]).flat();
  const findings = explainUnmatchedReplies(
    runFromMessages(...messages, ["c2", "n1", echo(1)], ["n1", "c2", echoOk(null)]),
  );
  expect(findings).toMatchObject([
    { kind: "unheard-answer", severity: "warning", node: "n0", at: 1_000_000, story: { count: 7 } },
    { node: "n1", messages: [14, 15], story: { count: 1 } },
  ]);
  expect(findings[0]?.details).toHaveLength(4);
  expect(findings[0]?.details[0]).toBe('message 1: {"src":"n0","dest":"c1","body":{"type":"echo_ok"}}');
});
