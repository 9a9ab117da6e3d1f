import { keyword, type Operation, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { echo, echoOk, runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";
import { explainReplies } from "./explain-replies.ts";

describe("explainReplies", () => {
  const unmatched: ScriptedMessage = ["n0", "c1", echoOk("1")];

  function listKinds(
    type: Operation["type"],
    error?: Operation["error"],
    reply: ScriptedMessage = unmatched,
  ): readonly string[] {
    const { events } = runFromMessages(["c1", "n0", echo(1)], reply);
    const op = { index: 1, time: 5e9, process: 0, f: "echo", value: null, type };
    const completion: TraceEvent = {
      kind: "op",
      at: 5e9,
      client: "c1",
      node: "n0",
      request: 0,
      op: error === undefined ? op : { ...op, error },
    };
    const findings = explainReplies(runOfEvents([...events, completion]));
    return findings.map(({ kind, operations }) => `${kind} ${operations.join()}`);
  }

  test("links an unmatched reply to the operation that timed out", () => {
    expect(listKinds("info", keyword("net-timeout"))).toEqual(["unheard-answer 1"]);
  });

  test("warns of an error code that is a string", () => {
    const refusal: ScriptedMessage = ["n0", "c1", { type: "error", in_reply_to: 1, code: "11" }];
    expect(listKinds("info", keyword("unknown"), refusal)).toEqual(["unreadable-error "]);
  });

  test("does not search a run in which nothing failed", () => {
    expect(listKinds("ok")).toEqual([]);
  });
});
