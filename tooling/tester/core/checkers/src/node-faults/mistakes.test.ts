import {
  type ExactRecord,
  keyword,
  type Operation,
  runOfEvents,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkMistakes } from "./mistakes.ts";

function listMistakes(events: readonly TraceEvent[], isAnswer = (_: Operation) => false): readonly string[] {
  const verdict = checkMistakes(runOfEvents(events), { maelstromCompat: false, isAnswer });
  return [...(verdict?.analysis.mistakes.keys() ?? [])];
}

/** c1's second request to n0 fails, after n0 has sent `body` to `dest`. */
function failAfter(body: ExactRecord, dest = "c1"): readonly TraceEvent[] {
  const op = { process: 0, f: "echo", value: null };
  const isMatched = dest === "c1" && body.in_reply_to === 2;
  return [
    { kind: "op", at: 0, op: { ...op, index: 0, time: 0, type: "invoke" }, node: "n0", request: 1 },
    { kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body: { type: "echo", msg_id: 2 } },
    { kind: "recv", at: 1, id: 1 },
    { kind: "send", at: 1, id: 2, src: "n0", dest, body },
    { kind: "recv", at: 2, id: 2 },
    {
      kind: "op",
      at: 9,
      op: { ...op, index: 1, time: 9, type: "info", error: keyword("unknown") },
      node: "n0",
      request: 1,
      ...(isMatched && { reply: 2 }),
    },
  ];
}

function log(...lines: readonly string[]): readonly TraceEvent[] {
  return lines.map((line) => ({ kind: "log", at: 0, node: "n0", line }));
}

const refuse = (fields: ExactRecord) => failAfter({ type: "error", in_reply_to: 2, ...fields });
const RACE = ["WARNING: DATA RACE", "Read at 0x0c by goroutine 8:", "Previous write at 0x0c by goroutine 7:"];

test.each([
  ["a code that is a string", refuse({ code: "22" }), "unreadable-error"],
  ["a reserved code", refuse({ code: 500 }), "unreadable-error"],
  ["a string as in_reply_to", failAfter({ type: "echo_ok", in_reply_to: "2" }), "unheard-answer"],
  ["a reply without in_reply_to", failAfter({ type: "echo_ok" }), "unheard-answer"],
  [
    "an assertion in a handler",
    log("ERROR The handler for echo from c1 failed: AssertionError: no"),
    "failed-assertion",
  ],
  [
    "an assertion in a timer",
    log("n0 ERROR A timer's task failed; the node keeps running: AssertionError: no"),
    "failed-assertion",
  ],
  ["a report of Go's race detector", log(...RACE), "logged-data-race"],
])("%s is a mistake", (_, events, mistake) => {
  expect(listMistakes(events)).toEqual([mistake]);
});

test.each([
  ["an error without a code, which is how the Go library sends a timeout", refuse({})],
  ["a custom code", refuse({ code: 1000 })],
  ["a second reply to an earlier request", failAfter({ type: "echo_ok", in_reply_to: 1 })],
  ["a reply that a peer should relay", failAfter({ type: "echo_ok", in_reply_to: 2 }, "n1")],
  ["an assertion that the node caught and printed", log("AssertionError: no")],
  ["another exception", log("ERROR The handler for echo from c1 failed: TypeError: AssertionError")],
  ["a mention of a race", log("WARNING: DATA RACE")],
])("%s is no mistake", (_, events) => {
  expect(listMistakes(events)).toEqual([]);
});

test("a workload may declare a reserved code", () => {
  expect(listMistakes(refuse({ code: 500 }), () => true)).toEqual([]);
});

test("Maelstrom's verdict overlooks a mistake", () => {
  const verdict = checkMistakes(runOfEvents(log(...RACE)), { maelstromCompat: true });
  expect(verdict).toMatchObject({ valid: true, other: { valid: false } });
});
