import { expect, test } from "vitest";
import type { OutgoingMessage } from "../network/message.ts";
import { PrintedInputDetector } from "./printed-input.ts";

const INIT = { src: "c0", dest: "n0", body: { type: "init", msg_id: 1 } };
const REQUEST = { src: "c1", dest: "n0", body: { type: "read", msg_id: 1 } };
const REPLY = { src: "n0", dest: "c1", body: { type: "read_ok", in_reply_to: 1 } };
const FROM_PEER = { src: "n1", dest: "n0", body: { type: "gossip" } };
const TO_SELF = { src: "n0", dest: "n0", body: { type: "tick" } };

function detectEach(...messages: readonly OutgoingMessage[]): boolean[] {
  const detector = new PrintedInputDetector("n0");
  return messages.map((message) => detector.detect(message));
}

test("detects a printed init at once, and all printed input after it", () => {
  expect(detectEach(INIT, REQUEST, FROM_PEER, REPLY, TO_SELF)).toEqual([true, true, true, false, false]);
});

test("detects a request that is printed again after its reply", () => {
  expect(detectEach(REQUEST, REPLY, REQUEST)).toEqual([false, false, true]);
});

test("lets a node postpone a request by sending it to itself", () => {
  const next = { ...REQUEST, body: { type: "read", msg_id: 2 } };
  expect(detectEach(REQUEST, REQUEST, REPLY, next)).not.toContain(true);
});

test("lets a node forward a request in the client's name", () => {
  const forwarded = { ...REQUEST, dest: "n1" };
  expect(detectEach(forwarded, REPLY, forwarded)).not.toContain(true);
});
