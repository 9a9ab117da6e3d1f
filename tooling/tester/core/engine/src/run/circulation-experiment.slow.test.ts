/**
 * Tests the real-time storm limit on a virtual clock. Each node step takes a little time, to imitate a
 * process.
 */

import {
  type Envelope,
  milliseconds,
  Random,
  SimulatedNetwork,
  seconds,
  VirtualClock,
} from "@gossip-glomers/simulator";
import { bodyField, type ExactRecord, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { StormLimit } from "./storm-limit.ts";

const NODES = ["n0", "n1", "n2", "n3", "n4"];
const VALUE = { type: "broadcast", message: 1 };

interface FakeNode {
  readonly name: string;
  readonly peers: readonly string[];
  /** Is the next node in a ring. */
  readonly successor: string;
  send(dest: string, body: ExactRecord): void;
  /** Sends a request. */
  call(dest: string, body: ExactRecord, onReply: () => void): void;
  after(ms: number, callback: () => void): void;
  /** The first call comes at a random time within the period. */
  every(ms: number, callback: () => void): void;
}

/** Starts a node and returns its message handler. Each request is acknowledged before the handler runs. */
type Behaviour = (node: FakeNode) => (message: Envelope) => void;

async function run(behaviour: Behaviour, { durationSeconds = 5, isPartitioned = false } = {}) {
  const clock = new VirtualClock();
  const random = Random.fromSeed(1);
  const limit = new StormLimit({ nodeCount: NODES.length, latencyMs: 0, isRealTime: true });
  const sentAt = new Map<number, number>();
  let longestDelay = 0;
  function write(event: TraceEvent): void {
    limit.write(event);
    if (event.kind === "send") sentAt.set(event.id, event.at);
    if (event.kind !== "recv") return;
    longestDelay = Math.max(longestDelay, event.at - (sentAt.get(event.id) ?? 0));
    sentAt.delete(event.id);
  }
  const latency = { distribution: "constant", mean: 0 } as const;
  const network = new SimulatedNetwork({ clock, latency, random: random.split("latency"), trace: { write } });
  limit.attach({ clock, network, nodes: NODES });
  if (isPartitioned) {
    const op = {
      index: 0,
      time: 0,
      type: "info",
      process: "nemesis",
      f: "start-partition",
      value: null,
    } as const;
    write({ kind: "op", at: 0, op });
  }

  const after = (ms: number, callback: () => void) =>
    void clock.schedule(clock.now() + milliseconds(ms), callback);
  for (const [index, name] of NODES.entries()) {
    const callbacks = new Map<unknown, () => void>();
    const send = (dest: string, body: ExactRecord) => void network.send({ src: name, dest, body });
    const handle = behaviour({
      name,
      peers: NODES.filter((node) => node !== name),
      successor: NODES[(index + 1) % NODES.length] ?? name,
      send,
      after,
      call(dest, body, onReply) {
        callbacks.set(callbacks.size + 1, onReply);
        send(dest, { ...body, msg_id: callbacks.size });
      },
      every(ms, callback) {
        const repeat = (): void => {
          callback();
          after(ms, repeat);
        };
        after(ms * random.float(), repeat);
      },
    });
    let busyUntil = 0;
    network.attach(name, (message) => {
      busyUntil = Math.max(busyUntil, clock.now()) + milliseconds(0.1);
      clock.schedule(busyUntil, () => {
        const id = bodyField(message, "msg_id");
        if (id !== undefined) send(message.src, { type: "ok", in_reply_to: id });
        const onReply = callbacks.get(bodyField(message, "in_reply_to"));
        if (onReply === undefined) handle(message);
        else onReply();
      });
    });
  }
  await clock.run(
    new Promise<void>((resolve) => {
      limit.signal.addEventListener("abort", () => resolve());
      clock.schedule(seconds(durationSeconds), resolve);
    }),
  );
  limit.close();
  const oldestHeld = Math.min(clock.now(), ...sentAt.values());
  return {
    stopReason: limit.stopReason?.text ?? null,
    longestDelay: Math.max(longestDelay, clock.now() - oldestHeld),
  };
}

/** n0 starts the exchange. */
function react(respond: (node: FakeNode, message: Envelope) => void): Behaviour {
  return (node) => {
    if (node.name === "n0") node.after(1, () => node.send(node.successor, VALUE));
    return (message) => respond(node, message);
  };
}

function sendToPeers(node: FakeNode, body: ExactRecord = VALUE): void {
  for (const peer of node.peers) node.send(peer, body);
}

const ring = react((node) => node.send(node.successor, VALUE));

test.each<[string, Behaviour]>([
  ["send a value back", react((node, { src }) => node.send(src, VALUE))],
  ["pass a value round a ring", ring],
  ["forward a value to all peers", react((node) => sendToPeers(node))],
  ["forward a value in requests", react((node) => node.call(node.successor, VALUE, () => {}))],
  ["reply to replies", react((node, { src }) => node.send(src, { type: "ok", in_reply_to: 0 }))],
])("nodes that %s without end are stopped", async (_, behaviour) => {
  expect((await run(behaviour)).stopReason).toMatch(/^stopped by a storm of \d{4,5} messages$/);
});

test("no test is made while a fault may keep the nodes silent", async () => {
  const { stopReason, longestDelay } = await run(ring, { isPartitioned: true });
  expect([stopReason, longestDelay]).toEqual([null, 0]);
});

function gossip(periodMs: number, valueCount: number): Behaviour {
  return (node) => {
    node.every(periodMs, () => {
      for (let message = 0; message < valueCount; message++) sendToPeers(node, { type: "gossip", message });
    });
    return () => {};
  };
}

/** Like a node in a message storm, this node stops sending when its message is held back. */
function gossipAfterReply(pauseMs: number): Behaviour {
  return (node) => {
    const callNext = (turn: number): void =>
      node.call(NODES[turn % NODES.length] ?? node.name, VALUE, () =>
        node.after(pauseMs, () => callNext(turn + 1)),
      );
    node.after(1, () => callNext(0));
    return () => {};
  };
}

const relayFromRoot: Behaviour = (node) => {
  if (node.name === "n0") node.every(1, () => node.send(node.successor, VALUE));
  return () => {
    if (node.name !== "n0") node.send(node.successor, VALUE);
  };
};

test.each<[string, Behaviour]>([
  ["gossip every 2 ms", gossip(2, 1)],
  ["resend 50 values every 120 ms", gossip(120, 50)],
  ["resend 100 values every 600 ms", gossip(600, 100)],
  ["gossip as soon as their last gossip is acknowledged", gossipAfterReply(0)],
  ["gossip 1 ms after their last gossip is acknowledged", gossipAfterReply(1)],
  ["relay what one of them sends every millisecond", relayFromRoot],
])("nodes that %s are tested, go on, and get every message within a second", async (_, behaviour) => {
  const { stopReason, longestDelay } = await run(behaviour);
  expect(stopReason).toBeNull();
  expect(longestDelay).toBeGreaterThan(milliseconds(50));
  expect(longestDelay).toBeLessThan(seconds(1));
});

test("retries of a message that their sender never receives are not held back", async () => {
  const { stopReason, longestDelay } = await run((node) => {
    if (node.name === "n0") node.every(1, () => sendToPeers(node));
    return () => {};
  });
  expect([stopReason, longestDelay]).toEqual([null, 0]);
});
