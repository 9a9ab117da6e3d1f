import { checkSetFull } from "@gossip-glomers/checkers";
import type { ExactRecord } from "@gossip-glomers/history";
import { runOfEvents } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { judgeAndDiagnose } from "../../../test/checkers-with-findings.ts";
import { chooseDecoder } from "../../../test/proofs/value-decoders.ts";
import { verifyFindings } from "../../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../../test/run-builder.ts";

const EARLIER_VALUES = [60, 61, 62, 63, 64, 65, 66, 67];

const gossip = (value: number, msgId: number): ExactRecord => ({ type: "gossip", value, msg_id: msgId });

/**
 * n0 is cut off from n1. It sends value 71 twice and value 70 more often. `meanwhile` runs after the last
 * send of 71.
 */
function explainLoss(
  meanwhile: (run: RunBuilder) => number | undefined,
  { triesOfOther = 4, otherReceiver = "n1", afterFirstTry = (_run: RunBuilder): unknown => undefined } = {},
) {
  const run = new RunBuilder();
  // These show which field carries the values.
  for (const value of EARLIER_VALUES) {
    run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
    for (const peer of ["n1", "n2"]) run.send("n0", peer, gossip(value, value - 50));
  }
  for (const value of [70, 71]) run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
  run.send("n0", "n2", gossip(70, 30));
  run.send("n0", "n2", gossip(71, 31));
  let handled: number | undefined;
  for (let round = 1; round <= 4; round++) {
    if (round <= triesOfOther) run.drop(run.sendInFlight("n0", otherReceiver, gossip(70, 20)));
    if (round <= 2) run.drop(run.sendInFlight("n0", "n1", gossip(71, 21)));
    run.wait(100);
    if (round === 1) afterFirstTry(run);
    if (round === 2) handled = meanwhile(run);
    run.wait(400);
  }
  run.send("n2", "n1", gossip(70, 1));
  run.wait(10_000);
  for (const node of ["n0", "n1", "n2"]) {
    const messages = [...EARLIER_VALUES, ...(node === "n1" ? [70] : [70, 71])];
    run.reply(
      run.call(node, { type: "read" }),
      { type: "read_ok", messages },
      { type: "ok", value: messages, final: true },
    );
  }
  const options = { availability: null, maelstromCompat: false };
  const { findings } = judgeAndDiagnose(runOfEvents(run.events), checkSetFull, options);
  expect(verifyFindings(findings, run.events, chooseDecoder("broadcast", run.events)).problems).toEqual([]);
  const { because = "", steps = [] } = findings[0]?.story ?? {};
  return { because, handled, marked: steps.find(({ precedesSilence }) => precedesSilence)?.message };
}

describe("a retry that stops", () => {
  const acknowledge = (msgId: number) => (run: RunBuilder) =>
    run.send("n2", "n0", { type: "ok", in_reply_to: msgId });

  test.each([
    ["whose in_reply_to matched the lost message's msg_id", acknowledge(21)],
    ["a reply to a message with that value", acknowledge(31)],
  ])("is marked at the message %s", (clause, meanwhile) => {
    const { because, handled, marked } = explainLoss(meanwhile);
    expect(because).toContain(
      `The nodes do resend messages. But n0 never resent value 71 to n1 after n2's "ok", ${clause}.`,
    );
    expect(marked).toBe(handled);
  });

  test.each([
    ["another peer's reply about another value", acknowledge(30)],
    ["an equal msg_id", (run: RunBuilder) => run.send("n2", "n0", { type: "ping", msg_id: 21 })],
  ])("is not put down to %s, which may be a coincidence", (_, meanwhile) => {
    const { because, marked } = explainLoss(meanwhile);
    expect(because).not.toContain("n2");
    expect(marked).toBeUndefined();
  });

  /** n0 resends an earlier value to a peer, which acknowledges it. */
  function exchange(run: RunBuilder, peer: string, msgId: number): number {
    run.send("n0", peer, gossip(60, msgId));
    return run.send(peer, "n0", { type: "ok", in_reply_to: msgId });
  }

  test("is marked at the receiver's first acknowledgement, and not at another peer's or at an equal msg_id", () => {
    const { because, handled, marked } = explainLoss(
      (run) => {
        const first = exchange(run, "n1", 40);
        exchange(run, "n1", 41);
        exchange(run, "n2", 42);
        run.send("n2", "n0", { type: "ping", msg_id: 21 });
        return first;
      },
      { otherReceiver: "n3" },
    );
    expect(because).toContain(`after n1's "ok", a reply to a message without that value.`);
    expect(marked).toBe(handled);
  });

  test("is not put down to either of two messages that fit equally well", () => {
    const { because } = explainLoss(
      (run) => {
        exchange(run, "n1", 40);
        return acknowledge(31)(run);
      },
      { otherReceiver: "n3" },
    );
    expect(because).toMatch(
      /n0 did not resend it after that, and no message containing it ever reached n1\.$/,
    );
  });

  test("is not put down to a kind of message after which the node did resend", () => {
    expect(explainLoss(acknowledge(21), { afterFirstTry: acknowledge(21) }).marked).toBeUndefined();
  });

  test("is not put down to a message that has nothing to do with it", () => {
    expect(explainLoss((run) => run.send("n2", "n0", { type: "ping" })).marked).toBeUndefined();
  });

  test("is not put down to any message if no other was tried more often", () => {
    const { because, marked } = explainLoss(acknowledge(31), { triesOfOther: 2 });
    expect(because).toMatch(
      /^n0 sent 2 messages containing value 71 to n1, .* n0 did not resend it after that, and no message containing it ever reached n1\.$/,
    );
    expect(marked).toBeUndefined();
  });
});
