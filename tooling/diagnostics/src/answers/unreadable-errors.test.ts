import { readExactJson, type SendEvent } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";
import { verifyClaimsOf } from "../../test/proofs/verify-findings.ts";
import { tellUnreadableErrors } from "./unreadable-errors.ts";

function answering(body: SendEvent["body"]): ScriptedMessage {
  return ["n0", "c1", body];
}

/** An error whose code is the JSON text. */
function refusal(code: string): SendEvent["body"] {
  return readExactJson(`{"type":"error","in_reply_to":1,"code":${code}}`);
}

describe("an error", () => {
  test.each(['"22"', "22.0", "null", '"precondition-failed"'])("with the code %s cannot be read", (code) => {
    const run = runFromMessages(answering(refusal(code)));
    const [finding, ...others] = tellUnreadableErrors(run);
    expect(verifyClaimsOf([finding ?? []].flat(), run.events)).toEqual([]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      kind: "unreadable-error",
      severity: "warning",
      node: "n0",
      messages: [0],
    });
    expect(finding?.story.headline).toBe(
      `n0 answered with the error code ${code}, which Maelstrom does not know.`,
    );
  });

  test("with a code that Maelstrom does not know makes the check weaker", () => {
    const [finding] = tellUnreadableErrors(runFromMessages(answering(refusal("40"))));
    expect(finding?.story.headline).toBe(
      "n0 answered with the error code 40, which Maelstrom does not know.",
    );
    expect(finding?.story.because).toContain("may have happened, which makes the check weaker");
  });

  test("without a code cannot either; each node is told once", () => {
    const none = answering({ type: "error", in_reply_to: 1, text: "no" });
    const [finding, ...others] = tellUnreadableErrors(runFromMessages(none, none, none));
    expect(others).toEqual([]);
    expect(finding?.story).toMatchObject({
      headline: "n0 answered with an error that has no code.",
      count: 3,
    });
    expect(finding?.messages).toEqual([0, 1, 2]);
  });

  test.each(["22", "1000", "-1", "100000000000000000000"])("with the code %s can", (code) => {
    expect(tellUnreadableErrors(runFromMessages(answering(refusal(code))))).toEqual([]);
  });

  test("between nodes is their own affair, and so is a field of another answer", () => {
    const talk: ScriptedMessage[] = [
      ["n0", "n1", refusal('"22"')],
      ["n0", "c1", { type: "read_ok", code: "22" }],
    ];
    expect(tellUnreadableErrors(runFromMessages(...talk))).toEqual([]);
  });
});
