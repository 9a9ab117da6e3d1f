import { type RunCode, runOfEvents, type SendEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { findSimilarReplyLine } from "./sources.ts";

function createReadReply(id: number, src: string, dest: string): SendEvent {
  return { kind: "send", at: id, id, src, dest, body: { type: "read_ok" } };
}

const RUN = runOfEvents([
  createReadReply(0, "lin-kv", "n0"),
  createReadReply(1, "n0", "c1"),
  createReadReply(2, "n1", "c2"),
]);

/** Returns a recording in which n0 returns a reply on line 7. That line sent or received `messages`. */
function createCode(messages: readonly number[]): RunCode {
  const line = { file: "node.js", line: 7, role: "normal", values: [], facts: [], visits: [] } as const;
  const lines = [{ ...line, messages, returnsReply: true }];
  const execution = {
    node: "n0",
    at: 0,
    message: null,
    omittedLineCount: 0,
    hasEnded: true,
    crashedAt: null,
  };
  return { sources: [], executions: [{ ...execution, lines }] };
}

test("an unrecorded reply gets the line that returned a reply of its type, even if the trace has no lines", () => {
  expect(findSimilarReplyLine(RUN, createCode([1]), 2)).toMatchObject({ file: "node.js", line: 7 });
});

test("a line that only received a reply of that type does not count", () => {
  expect(findSimilarReplyLine(RUN, createCode([0]), 2)).toBeUndefined();
});
