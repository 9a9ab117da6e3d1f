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
  { fields: "constant", firstVersion: 2, isRetry: true },
  { fields: "varying", firstVersion: 1, isRetry: false },
])(
  "after a reply and an equal request with $fields fields, isRetry is $isRetry",
  ({ firstVersion, isRetry }) => {
    const { counter, send, deliverAll } = setUp();
    send("n0", { type: "pull", msg_id: 1, version: firstVersion });
    deliverAll();
    send("n1", { type: "pull_ok", in_reply_to: 1 });
    send("n1", { type: "pull", msg_id: 1, version: 2 });
    deliverAll();
    expect(counter.isRetry(send("n0", { type: "pull", msg_id: 2, version: 2 }))).toBe(isRetry);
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
