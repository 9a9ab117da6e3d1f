import { readExactJson, type SendEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { explainInvalidErrorCodes } from "./error-codes.ts";

function replyToClient(body: SendEvent["body"]): ScriptedMessage {
  return ["n0", "c1", body];
}

/** An error whose code is the JSON text. */
function errorWithCode(code: string): SendEvent["body"] {
  return readExactJson(`{"type":"error","in_reply_to":1,"code":${code}}`);
}

describe("explainInvalidErrorCodes", () => {
  test.each(['"22"', "22.0", "null", '"precondition-failed"'])("warns of the code %s", (code) => {
    const run = runFromMessages(replyToClient(errorWithCode(code)));
    const [finding, ...others] = explainInvalidErrorCodes(run);
    expect(verifyFactsOf([finding ?? []].flat(), run.events)).toEqual([]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      kind: "unreadable-error",
      severity: "warning",
      node: "n0",
      messages: [0],
    });
    expect(finding?.story.headline).toBe(`n0 returned error code ${code}, which Maelstrom cannot use.`);
  });

  test("says that an unknown code makes the check weaker", () => {
    const [finding] = explainInvalidErrorCodes(runFromMessages(replyToClient(errorWithCode("40"))));
    expect(finding?.story.headline).toBe("n0 returned error code 40, which Maelstrom cannot use.");
    expect(finding?.story.because).toContain("may have happened, which makes the check weaker");
  });

  test.each([
    ["error", "n0 returned an error for all 2 echo requests. The code is a string, and must be a number."],
    ["echo_ok", "The code is a string, and must be a number."],
  ])("says what is wrong with a code in quotes, if the next reply is %s", (type, because) => {
    const run = runFromMessages(
      ["c1", "n0", { type: "echo", msg_id: 1 }],
      replyToClient(errorWithCode('"10"')),
      ["c1", "n0", { type: "echo", msg_id: 2 }],
      replyToClient({ type, in_reply_to: 2, code: "10" }),
    );
    const findings = explainInvalidErrorCodes(run);
    expect(verifyFactsOf(findings, run.events)).toEqual([]);
    expect(findings[0]?.story.because).toBe(because);
  });

  test("warns once for all errors of a node that have no code", () => {
    const withoutCode = replyToClient({ type: "error", in_reply_to: 1, text: "no" });
    const [finding, ...others] = explainInvalidErrorCodes(
      runFromMessages(withoutCode, withoutCode, withoutCode),
    );
    expect(others).toEqual([]);
    expect(finding?.story).toMatchObject({
      headline: "n0 returned an error that has no code.",
      count: 3,
    });
    expect(finding?.messages).toEqual([0, 1, 2]);
  });

  test.each(["22", "1000", "-1", "100000000000000000000"])("accepts the code %s", (code) => {
    expect(explainInvalidErrorCodes(runFromMessages(replyToClient(errorWithCode(code))))).toEqual([]);
  });

  test("ignores errors between nodes, and a code in a reply that is not an error", () => {
    const messages: ScriptedMessage[] = [
      ["n0", "n1", errorWithCode('"22"')],
      ["n0", "c1", { type: "read_ok", code: "22" }],
    ];
    expect(explainInvalidErrorCodes(runFromMessages(...messages))).toEqual([]);
  });
});
