import { Script } from "@gossip-glomers/checkers/testing";
import { MessageIndex, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";

test("matches a reply to its request by a repeated id, whatever the field is called", () => {
  const script = new Script();
  const pairs = [3, 4, 5].map((x) => [
    script.message(10 * x, "n0", "n1", { type: "news", x, value: 7 }),
    script.message(10 * x + 2, "n1", "n0", { type: "got", x }),
  ]);
  const run = runOfEvents(script.events);
  const messageIndex = MessageIndex.of(run);
  for (const [requestId = -1, replyId = -1] of pairs) {
    const request = run.messages.get(requestId);
    const reply = run.messages.get(replyId);
    expect(reply && messageIndex.requestOf(reply)).toBe(request);
    expect(request && messageIndex.replyTo(request)).toBe(reply);
  }
});

test("does not take a field that matches only sometimes for a correlation id", () => {
  const script = new Script();
  for (const x of [3, 4, 5]) script.message(10 * x, "n0", "n1", { type: "news", x });
  const ids = [3, 9, 5].map((x) => script.message(100 + x, "n1", "n0", { type: "other", x }));
  const run = runOfEvents(script.events);
  for (const id of ids) {
    const message = run.messages.get(id);
    expect(message && MessageIndex.of(run).requestOf(message)).toBeUndefined();
  }
});

test("does not take a request for a reply because it repeats a field of another request", () => {
  const script = new Script();
  const ids = [0, 1, 2].map((key) => {
    const at = 10 * key;
    script.message(at, "n0", "n1", { type: "backup", key, msg_id: at });
    script.message(at + 2, "n1", "n0", { type: "backup_ok", in_reply_to: at });
    const id = script.message(at + 4, "n1", "n0", { type: "cas", key, msg_id: at });
    script.message(at + 6, "n0", "n1", { type: "cas_ok", in_reply_to: at });
    return id;
  });
  const run = runOfEvents(script.events);
  for (const id of ids) {
    const message = run.messages.get(id);
    expect(message && MessageIndex.of(run).requestOf(message)).toBeUndefined();
  }
});

test("a node's reply to itself answers the request, even if it keeps that request's msg_id", () => {
  const script = new Script();
  script.message(1, "n0", "n0", { type: "note", msg_id: 1 });
  script.message(3, "n0", "n0", { type: "note_ok", msg_id: 1, in_reply_to: 1 });
  const run = runOfEvents(script.events);
  const [request, reply] = run.messages.values();
  expect(reply && MessageIndex.of(run).requestOf(reply)).toBe(request);
});

test("replies that copy a msg_id answer their requests, also if two requests with that id cross", () => {
  const script = new Script();
  script.message(1, "n0", "n1", { type: "gossip", msg_id: 10 });
  script.message(3, "n1", "n0", { type: "gossip", msg_id: 10 });
  script.message(5, "n0", "n1", { type: "gossip_ok", msg_id: 10, in_reply_to: 10 });
  script.message(7, "n1", "n0", { type: "gossip_ok", msg_id: 10, in_reply_to: 10 });
  const run = runOfEvents(script.events);
  const [first, second, replyToSecond, replyToFirst] = run.messages.values();
  expect(first && MessageIndex.of(run).replyTo(first)).toBe(replyToFirst);
  expect(second && MessageIndex.of(run).replyTo(second)).toBe(replyToSecond);
});
