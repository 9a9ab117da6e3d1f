import { type ExactRecord, keyword, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { render } from "../wording/render.ts";
import { quotedStep } from "./quoted-steps.ts";
import { describeReusedId } from "./reused-ids.ts";
import { messageStep } from "./steps.ts";

function quoteLastMessage({ events }: RunBuilder): string {
  const message = events.findLast((event) => event.kind === "send");
  return message === undefined ? "" : render(quotedStep(runOfEvents(events), message).phrase);
}

test.each<[ExactRecord, string]>([
  [{ type: "error", code: 10 }, '"error": code 10'],
  [{ type: "cas", key: "a", value: 1 }, '"cas": key "a", value 1'],
  [{ type: "write", key: "a", value: null }, '"write": key "a", value null'],
])("a request that a service cannot serve as usual is quoted as it was: %j", (body, quotation) => {
  const run = new RunBuilder();
  run.send("n0", "lin-kv", body);
  expect(quoteLastMessage(run)).toBe(`n0 sends lin-kv ${quotation}`);
});

test("a node's reply is quoted in JSON", () => {
  const run = new RunBuilder();
  const call = run.call("n0", { type: "txn", txn: [["r", 1, null]] }, [[keyword("r"), 1, null]]);
  run.reply(call, { type: "txn_ok", txn: [["r", 1, 5]] }, { type: "ok", value: [[keyword("r"), 1, 5]] });
  expect(quoteLastMessage(run)).toBe('n0 returns [["r",1,5]]');
});

describe("a msg_id that a node used twice", () => {
  const ACK = { type: "relay_ok", in_reply_to: 2 };

  /** n0 sends n1 a request, and then another one with the same id. */
  function describeFirstUse({
    to = "n2",
    firstReply = "none",
    isSecondAnswered = true,
    hasRestarted = false,
  }): string {
    const builder = new RunBuilder();
    const first = builder.send("n0", "n1", { type: "relay", value: 4, msg_id: 2 });
    if (firstReply === "early error") builder.send("n1", "n0", { ...ACK, type: "error", code: 11 });
    if (hasRestarted) {
      builder.kill("n0");
      builder.start("n0");
    }
    builder.send("n0", to, { type: "relay", value: 4, msg_id: 2 });
    if (isSecondAnswered) builder.send(to, "n0", ACK);
    if (firstReply === "late ack") builder.send("n1", "n0", ACK);
    if (firstReply === "late error") builder.send("n1", "n0", { ...ACK, type: "error", code: 11 });
    const run = runOfEvents(builder.events);
    return render(describeReusedId(run, [messageStep(run, first)]));
  }

  test.each(["none", "late error"])("is shown if the other reply may mislead the node: %s", (firstReply) => {
    expect(describeFirstUse({ firstReply })).toBe(
      "n0 used msg_id 2 for 2 different requests, among them message 0.",
    );
  });

  test.each([
    ["for a retry", { to: "n1" }],
    ["without a reply", { isSecondAnswered: false }],
    ["after a restart", { hasRestarted: true }],
    ["if the first request had its reply before the second was sent", { firstReply: "early error" }],
    ["if both replies say the same", { firstReply: "late ack" }],
  ])("is not shown %s", (_, variant) => expect(describeFirstUse(variant)).toBe(""));
});
