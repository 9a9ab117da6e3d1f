import type { ExactRecord, SendEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { HopCounter } from "./hop-counter.ts";

/** Records messages that each arrive at the next instant. */
function setUp() {
  const counter = new HopCounter(2);
  const inFlight: number[] = [];
  let messageCount = 0;
  let now = 0;
  return {
    counter,
    send(src: string, body: ExactRecord): SendEvent {
      const dest = src === "n0" ? "n1" : "n0";
      const message: SendEvent = { kind: "send", at: now, id: messageCount++, src, dest, body };
      counter.record(message);
      inFlight.push(message.id);
      return message;
    },
    deliverAll(): void {
      now++;
      for (const id of inFlight.splice(0)) counter.record({ kind: "recv", at: now, id });
    },
  };
}

test.each([
  { when: "its fields are constant", first: 2, clientValue: 7, reply: { count: 0 }, isRetry: true },
  { when: "its fields vary", first: 1, clientValue: 7, reply: { count: 0 }, isRetry: false },
  { when: "a client sent its value", first: 2, clientValue: 2, reply: { count: 0 }, isRetry: false },
  { when: "the reply only acknowledges", first: 2, clientValue: 7, reply: { value: 2 }, isRetry: false },
])(
  "after a reply and an equal request, isRetry is $isRetry if $when",
  ({ first, clientValue, reply, isRetry }) => {
    const { counter, send, deliverAll } = setUp();
    send("c0", { type: "broadcast", msg_id: 1, message: clientValue });
    deliverAll();
    send("n0", { type: "sync", msg_id: 1, value: first });
    deliverAll();
    send("n1", { type: "sync_ok", in_reply_to: 1, ...reply });
    send("n1", { type: "sync", msg_id: 1, value: 2 });
    deliverAll();
    expect(counter.isRetry(send("n0", { type: "sync", msg_id: 2, value: 2 }))).toBe(isRetry);
  },
);

test("a request follows its reply although the node buffered it while another node received", () => {
  const { counter, send, deliverAll } = setUp();
  for (const node of ["n0", "n1"]) send(node, { type: "pull", msg_id: 1 });
  deliverAll();
  for (const node of ["n1", "n0"]) send(node, { type: "pull_ok", in_reply_to: 1 });
  deliverAll();
  expect(counter.isRetry(send("n0", { type: "pull", msg_id: 2 }))).toBe(true);
});
