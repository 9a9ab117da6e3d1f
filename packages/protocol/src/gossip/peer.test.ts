import { expect, test } from "vitest";
import { Peer, type Timestamps } from "./peer.ts";

const ROUND_INTERVAL_MS = 500;

const ACK = { known: {}, wantsAnswer: false, sentAt: 0 };

function createPeer(): Peer {
  return new Peer("n1", ROUND_INTERVAL_MS, 0);
}

function receive(peer: Peer, timestamps: Timestamps, now: number): void {
  peer.recordReceived({ ...ACK, ...timestamps }, now);
}

test("a peer that is silent for a round and a second gets only one push per second", () => {
  const peer = createPeer();
  peer.rtt.addSample(20);
  peer.recordSent({ n0: 1 }, true, 0);
  expect(peer.isBackingOff(1)).toBe(false);
  peer.recordSent({ n0: 2 }, true, 1_400);
  expect(peer.isBackingOff(2_399)).toBe(true);
  expect(peer.isBackingOff(2_400)).toBe(false);
});

test("any message from the peer ends the backoff", () => {
  const peer = createPeer();
  peer.presumeUnreachable();
  peer.recordSent({}, true, 0);
  expect(peer.isBackingOff(1)).toBe(true);
  peer.recordReceived(ACK, 1);
  expect(peer.isBackingOff(1)).toBe(false);
});

test("a push is repeated only after its timeout, but new entries do not wait", () => {
  const peer = createPeer();
  peer.rtt.addSample(1_000);
  peer.recordSent({ n0: 1 }, true, 0);
  expect(peer.isPushInFlight({ n0: 1 }, 2_999)).toBe(true);
  expect(peer.isPushInFlight({ n0: 1 }, 3_000)).toBe(false);
  expect(peer.isPushInFlight({ n0: 2 }, 1)).toBe(false);
});

test("a round trip excludes the time that the peer held the message, whatever its clock shows", () => {
  const hub = createPeer();
  const follower = createPeer();
  receive(follower, hub.takeTimestamps(100), 70_200);
  receive(hub, follower.takeTimestamps(70_500), 600);
  expect(hub.rtt.timeoutMs).toBe(3 * 200);
  expect(follower.takeTimestamps(70_600)).toEqual({ sentAt: 70_600 });
});

test("an echo of a previous incarnation's clock is not a sample", () => {
  const peer = createPeer();
  receive(peer, { sentAt: 0, echo: 60_000 }, 50);
  expect(peer.rtt.hasSample).toBe(false);
});

test("a message that has waited through a long pause is not a sample", () => {
  const peer = createPeer();
  receive(peer, { sentAt: 0, echo: 50 }, 20_000);
  expect(peer.rtt.hasSample).toBe(false);
});

test("an acknowledgement is owed until the next message to the peer", () => {
  const peer = createPeer();
  peer.recordReceived({ ...ACK, wantsAnswer: true }, 0);
  peer.recordReceived(ACK, 0);
  expect(peer.isOwedAck).toBe(true);
  peer.recordSent({}, false, 0);
  expect(peer.isOwedAck).toBe(false);
});

test("a delayed message does not take back an acknowledgement, but a restart does", () => {
  const peer = createPeer();
  peer.recordReceived({ ...ACK, known: { "n0-a": 5, "n1-a": 0 } }, 0);
  peer.recordReceived({ ...ACK, known: { "n0-a": 2, "n1-a": 0 } }, 1);
  expect(peer.reportedVersion).toEqual({ "n0-a": 5, "n1-a": 0 });
  peer.recordReceived({ ...ACK, known: { "n1-b": 0 } }, 2);
  expect(peer.reportedVersion).toEqual({ "n1-b": 0 });
});

test("a presumed version does not count as reported, and the peer's next message corrects it", () => {
  const peer = createPeer();
  peer.presumeVersion({ n0: 9 });
  expect(peer.presumedVersion).toEqual({ n0: 9 });
  expect(peer.reportedVersion).toEqual({});
  peer.recordReceived({ ...ACK, known: { n0: 3 } }, 0);
  expect(peer.presumedVersion).toEqual({ n0: 3 });
});

test("a presumed version never takes back what the peer has reported", () => {
  const peer = createPeer();
  peer.recordReceived({ ...ACK, known: { n0: 9 } }, 0);
  peer.presumeVersion({ n0: 3 });
  expect(peer.presumedVersion).toEqual({ n0: 9 });
});

test("a peer has been heard once a message has named a writer", () => {
  const peer = createPeer();
  expect(peer.hasBeenHeard).toBe(false);
  peer.recordReceived({ ...ACK, known: { n1: 0 } }, 0);
  expect(peer.hasBeenHeard).toBe(true);
});

test("only a push is in flight, because an ack awaits no reply", () => {
  const peer = createPeer();
  peer.recordSent({ n0: 1 }, false, 5_000);
  expect(peer.isPushInFlight({ n0: 1 }, 5_001)).toBe(false);
  peer.recordSent({ n0: 1 }, true, 5_000);
  expect(peer.isPushInFlight({ n0: 1 }, 5_001)).toBe(true);
});

test("a push seems lost after its timeout, unless it is acknowledged or new entries follow it", () => {
  const peer = createPeer();
  peer.recordSent({ n0: 1 }, true, 5_000);
  const timeoutAt = 5_000 + peer.rtt.timeoutMs;
  expect(peer.isLossSuspected({ n0: 1 }, timeoutAt - 1)).toBe(false);
  expect(peer.isLossSuspected({ n0: 1 }, timeoutAt)).toBe(true);
  expect(peer.isLossSuspected({ n0: 2 }, timeoutAt)).toBe(false);
  peer.recordReceived({ ...ACK, known: { n0: 1 } }, timeoutAt);
  expect(peer.isLossSuspected({ n0: 1 }, timeoutAt)).toBe(false);
});

test("once a peer is silent for a round and a timeout, a push seems lost even if new entries follow it", () => {
  const peer = createPeer();
  peer.recordSent({ n0: 1 }, true, 0);
  const lastChanceAt = ROUND_INTERVAL_MS + peer.rtt.timeoutMs;
  expect(peer.isLossSuspected({ n0: 2 }, lastChanceAt)).toBe(false);
  expect(peer.isLossSuspected({ n0: 2 }, lastChanceAt + 1)).toBe(true);
});

test("an ack is overdue only once our latest message has had time to arrive", () => {
  const peer = createPeer();
  peer.recordSent({}, false, 5_000);
  const timeoutAt = 5_000 + peer.rtt.timeoutMs;
  expect(peer.isAckOverdue(timeoutAt - 1)).toBe(false);
  expect(peer.isAckOverdue(timeoutAt)).toBe(true);
});

test("a peer is idle after a second of silence, unless a push to it is under way", () => {
  const peer = createPeer();
  peer.rtt.addSample(20);
  peer.recordReceived(ACK, 5_000);
  expect(peer.isIdle(5_999)).toBe(false);
  expect(peer.isIdle(6_000)).toBe(true);
  peer.recordSent({}, true, 6_000);
  expect(peer.isIdle(6_001)).toBe(false);
});
