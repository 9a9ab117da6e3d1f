import type { ExactRecord, TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { MockPeers } from "./mock-peers.ts";
import { extractTranscript, type TranscriptLine } from "./transcript.ts";

/** Builds the transcript of `n0` from messages with routes such as `"c1 > n0"`. */
function transcript(
  ...messages: readonly (readonly [route: string, body: ExactRecord])[]
): readonly TranscriptLine[] {
  const events = messages.flatMap(([route, body], id): TraceEvent[] => {
    const [src = "", dest = ""] = route.split(" > ");
    return [
      { kind: "send", at: id, id, src, dest, body },
      { kind: "recv", at: id, id },
    ];
  });
  return extractTranscript(events, "n0");
}

/** Sends inputs until the peers must wait, and returns their bodies. */
function sendInputs(peers: MockPeers): readonly ExactRecord[] {
  const sent: ExactRecord[] = [];
  for (let next = peers.next(); next?.kind === "send"; next = peers.next()) {
    sent.push(next.body as ExactRecord);
    peers.advance();
  }
  return sent;
}

function emit(peers: MockPeers, route: string, body: ExactRecord): void {
  for (const line of transcript([route, body])) if (line.kind === "output") peers.observe(line);
}

const add = { type: "add", delta: 3, msg_id: 1 };
const request = { type: "read", key: "sum", msg_id: 7 };
const reply = { type: "read_ok", value: 5, in_reply_to: 7 };
const run = transcript(
  ["c1 > n0", add],
  ["n0 > seq-kv", request],
  ["seq-kv > n0", reply],
  ["n0 > c1", { type: "add_ok", in_reply_to: 1 }],
);

test("a reply waits for its request, and gets the request's new msg_id", () => {
  const peers = new MockPeers(run);
  expect(sendInputs(peers)).toEqual([add]);
  emit(peers, "n0 > seq-kv", { ...request, msg_id: 40 });
  expect(sendInputs(peers)).toEqual([{ ...reply, in_reply_to: 40 }]);
  emit(peers, "n0 > c1", { type: "add_ok", in_reply_to: 1 });
  expect([peers.next(), peers.differences]).toEqual([null, []]);
});

test("a changed request gets the recorded reply, and counts as a difference", () => {
  const peers = new MockPeers(run);
  sendInputs(peers);
  emit(peers, "n0 > seq-kv", { ...request, key: "total" });
  expect(sendInputs(peers)).toEqual([reply]);
  expect(peers.differences[0]?.actual?.body).toEqual({ ...request, key: "total" });
});

test("two requests that swap their order each get the right reply", () => {
  const peers = new MockPeers(
    transcript(
      ["n0 > seq-kv", { type: "read", key: "a", msg_id: 1 }],
      ["n0 > seq-kv", { type: "read", key: "b", msg_id: 2 }],
      ["seq-kv > n0", { type: "read_ok", value: "of a", in_reply_to: 1 }],
      ["seq-kv > n0", { type: "read_ok", value: "of b", in_reply_to: 2 }],
    ),
  );
  emit(peers, "n0 > seq-kv", { type: "read", key: "b", msg_id: 1 });
  expect(sendInputs(peers)).toEqual([]);
  emit(peers, "n0 > seq-kv", { type: "read", key: "a", msg_id: 2 });
  expect(sendInputs(peers)).toEqual([
    { type: "read_ok", value: "of a", in_reply_to: 2 },
    { type: "read_ok", value: "of b", in_reply_to: 1 },
  ]);
});

test("order is ignored in top-level lists, but not in nested ones", () => {
  const read = { type: "read_ok", in_reply_to: 1, messages: [1, 2, 3] };
  const poll = { type: "poll_ok", in_reply_to: 2, msgs: { k: [[1, 2]] } };
  const peers = new MockPeers(transcript(["n0 > c1", read], ["n0 > c1", poll]));
  emit(peers, "n0 > c1", { ...read, messages: [3, 1, 2] });
  emit(peers, "n0 > c1", { ...poll, msgs: { k: [[2, 1]] } });
  expect(peers.differences.map(({ expected }) => expected.body)).toEqual([poll]);
});

test("a message to a new receiver is an addition, but a changed message is not", () => {
  const peers = new MockPeers(transcript(["n0 > n1", { type: "tell", value: 1 }]));
  emit(peers, "n0 > n1", { type: "tell", value: 2 });
  expect(peers.additions).toEqual([]);
  emit(peers, "n0 > n2", { type: "tell", value: 1 });
  expect(peers.additions.map(({ receiver }) => receiver)).toEqual(["n2"]);
});
