import { expect, test } from "vitest";
import type { ExactRecord } from "../exact-json.ts";
import type { SendEvent, TraceEvent } from "../trace/events.ts";
import { type CallOutcome, findOutcome, isIgnored } from "./outcomes.ts";
import { runOfEvents } from "./run.ts";

const DEADLINE = 10;
const OK = { type: "read_ok", in_reply_to: 1 };

const ask = (src: string): SendEvent => ({
  kind: "send",
  at: 0,
  id: 0,
  src,
  dest: "n0",
  body: { type: "read", msg_id: 1 },
});
const answer = (src: string, dest: string, body: ExactRecord): SendEvent => ({
  kind: "send",
  at: 2,
  id: 1,
  src,
  dest,
  body,
});
const deliver = (id: number, at: number): TraceEvent => ({ kind: "recv", at, id });
const drop = (id: number): TraceEvent => ({ kind: "drop", at: 3, id, reason: "loss" });
const arrives = deliver(0, 1);
const lateReply: TraceEvent = {
  kind: "fault",
  at: 20,
  node: "n0",
  fault: { fault: "late-reply", client: "c1", request: 1, line: "{}" },
};

const exit: TraceEvent = {
  ...lateReply,
  at: 1,
  fault: { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] },
};
const moreLateReplies: TraceEvent = {
  ...lateReply,
  fault: { fault: "repeated", of: "late-reply", count: 3 },
};

test.each<[CallOutcome["kind"], circumstance: string, caller: string, events: readonly TraceEvent[]]>([
  ["answered", "the reply arrives", "n1", [arrives, answer("n0", "n1", OK), deliver(1, DEADLINE)]],
  ["answered", "another node replies to a client", "c1", [arrives, answer("n2", "c1", OK), deliver(1, 3)]],
  [
    "refused",
    "the reply is an error",
    "n1",
    [arrives, answer("n0", "n1", { ...OK, type: "error" }), deliver(1, 3)],
  ],
  ["request-lost", "the request is dropped", "n1", [drop(0)]],
  ["reply-lost", "the reply is dropped", "n1", [arrives, answer("n0", "n1", OK), drop(1)]],
  ["undelivered", "the request is delayed", "n1", [deliver(0, DEADLINE + 1)]],
  ["late", "the reply is delayed", "n1", [arrives, answer("n0", "n1", OK), deliver(1, DEADLINE + 1)]],
  ["late", "the client has left", "c1", [arrives, lateReply]],
  [
    "unmatched",
    "in_reply_to is a string",
    "c1",
    [arrives, answer("n0", "c1", { ...OK, in_reply_to: "1" }), deliver(1, 3)],
  ],
  ["possibly-late", "late replies were only counted", "c1", [arrives, moreLateReplies]],
  ["unread", "its receiver has exited", "n1", [exit, arrives]],
  ["unanswered", "its receiver exits later in that instant", "n1", [arrives, exit]],
  ["unanswered", "no reply is sent", "c1", [arrives]],
])("a call is %s if %s", (kind, _, caller, events) => {
  const request = ask(caller);
  expect(findOutcome(runOfEvents([request, ...events]), request, DEADLINE).kind).toBe(kind);
});

test("a reply to a reused id is for a request that has arrived and still waits", () => {
  const requests = [0, 1, 2].map((id) => ({ ...ask("n1"), id }));
  const replies = [3, 4].flatMap((id) => [{ ...answer("n0", "n1", OK), id }, deliver(id, 3)]);
  const run = runOfEvents([...requests, deliver(0, 1), deliver(1, 1), drop(2), ...replies]);
  expect(requests.map((request) => findOutcome(run, request).kind)).toEqual([
    "answered",
    "answered",
    "request-lost",
  ]);
});

const muchLater: TraceEvent = { kind: "log", at: 5e9, node: "n1", line: "" };

test.each<[boolean, circumstance: string, fields: ExactRecord, events: readonly TraceEvent[]]>([
  [true, "in_reply_to is null", { in_reply_to: null }, [muchLater]],
  [true, "in_reply_to is 0, which names no request", { in_reply_to: 0 }, [muchLater]],
  [false, "msg_id is null", { msg_id: null }, [muchLater]],
  [false, "the run ends at once", {}, []],
  [false, "the receiver exits", {}, [exit, muchLater]],
])("that a message without a reply is ignored is %s if %s", (expected, _, fields, events) => {
  const message = { ...ask("n1"), body: { type: "read", msg_id: 1, ...fields } };
  expect(isIgnored(runOfEvents([message, arrives, ...events]), message)).toBe(expected);
});
