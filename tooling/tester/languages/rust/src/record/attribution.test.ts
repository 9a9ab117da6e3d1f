import { createSendStatement } from "@gossip-glomers/host/record/drafts";
import type { ProcessLog } from "@gossip-glomers/host/record/process-log";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import type { SendEvent } from "@gossip-glomers/trace";
import { beforeEach, expect, it } from "vitest";
import { Attribution } from "./attribution.ts";

const READER = 0;
const MAIN_LOOP = 1;
const HANDLER = 2;

let log: ProcessLog;
let attribution: Attribution;

beforeEach(() => {
  new Recorder().addProcess({ node: "n0", now: () => 0 }, (created) => {
    log = created;
    return { latestDraft: undefined, noteSend() {} };
  });
  attribution = new Attribution(log);
  deliver(createMessage(1, { type: "init" }));
  attribution.noteStart(READER, MAIN_LOOP);
  attribution.noteSend(null);
});

function createMessage(id: number, body: SendEvent["body"], src = "n1", dest = "n0"): SendEvent {
  const message: SendEvent = { kind: "send", at: 0, id, src, dest, body };
  log.run.messages.set(id, message);
  return message;
}

function request(id: number): SendEvent {
  return createMessage(id, { type: "add" });
}

function deliver(...messages: SendEvent[]): void {
  attribution.beginTurn(messages.map(({ id }) => id));
  attribution.noteRead(READER);
}

function fireTimer(): void {
  attribution.beginTurn([]);
  attribution.noteTimer();
}

/** Lets the thread send a request, and returns the reply. */
function call(thread: number, id: number): SendEvent {
  const draft = attribution.find(thread);
  if (draft === null) throw new Error("The thread has no execution.");
  const line = log.addLine(draft, createSendStatement({ file: "main.rs", line: 1 }), thread);
  attribution.noteSend(draft);
  log.noteSend(line, createMessage(id, { type: "cas", msg_id: id }, "n0", "n1"));
  return createMessage(id + 1, { type: "cas_ok", in_reply_to: id });
}

function findMessage(thread: number): number | "timer" | "none" {
  const draft = attribution.find(thread);
  return draft === null ? "none" : (draft.message ?? "timer");
}

it("gives a shared thread the one cause of its turn", () => {
  deliver(request(10));
  expect(findMessage(MAIN_LOOP)).toBe(10);
  fireTimer();
  expect(findMessage(MAIN_LOOP)).toBe("timer");
});

it("gives it none if two messages, or a message and a timer, come together", () => {
  deliver(request(10), request(11));
  expect(findMessage(MAIN_LOOP)).toBe("none");
  attribution.beginTurn([request(12).id]);
  attribution.noteTimer();
  attribution.noteRead(READER);
  expect(findMessage(MAIN_LOOP)).toBe("none");
});

it("continues an execution with its reply, unless a request may have been queued meanwhile", () => {
  deliver(request(10));
  deliver(call(MAIN_LOOP, 20));
  expect(findMessage(MAIN_LOOP)).toBe(10);
  const reply = call(MAIN_LOOP, 30);
  deliver(request(11));
  deliver(reply);
  expect(findMessage(MAIN_LOOP)).toBe("none");
});

it("lets a handler keep its message through timers and replies, until another request wakes it", () => {
  deliver(request(10));
  attribution.noteStart(MAIN_LOOP, HANDLER);
  const reply = call(HANDLER, 20);
  fireTimer();
  expect(findMessage(HANDLER)).toBe(10);
  deliver(request(11));
  deliver(reply);
  expect(findMessage(HANDLER)).toBe(10);
  deliver(request(12));
  expect(findMessage(HANDLER)).toBe("none");
  fireTimer();
  expect(findMessage(HANDLER)).toBe("none");
});

it("follows a paused main loop only if nothing has been queued behind it", () => {
  deliver(request(10));
  attribution.beginPause(MAIN_LOOP);
  fireTimer();
  expect(attribution.endPause(MAIN_LOOP)).toBeNull();
  expect(findMessage(MAIN_LOOP)).toBe(10);
  deliver(request(11));
  attribution.beginPause(MAIN_LOOP);
  deliver(request(12));
  fireTimer();
  expect(attribution.endPause(MAIN_LOOP)?.message).toBe(11);
  expect(findMessage(MAIN_LOOP)).toBe("none");
});

it("follows a paused reader until it reads what has arrived meanwhile", () => {
  deliver(request(10));
  attribution.beginPause(READER);
  attribution.beginTurn([request(11).id]);
  fireTimer();
  attribution.endPause(READER);
  expect(findMessage(READER)).toBe(10);
  attribution.noteRead(READER);
  expect(findMessage(READER)).toBe("none");
});
