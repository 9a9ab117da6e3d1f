import { Random, SimulatedNetwork, VirtualClock } from "@gossip-glomers/simulator";
import type { Nanoseconds } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { StormLimit } from "./storm-limit.ts";

interface Traffic {
  readonly destOf?: (index: number) => string;
  readonly latencyMs?: number;
  readonly hasJitter?: boolean;
  readonly operations?: number;
  readonly areReplies?: boolean;
  readonly timeOf?: (index: number) => Nanoseconds;
  readonly valueOfMessage?: (index: number) => number;
}

/** Sends 20,000 messages that differ in their ids, in a run of five nodes. */
function isStopped({
  destOf = () => "n1",
  latencyMs = 0,
  hasJitter = false,
  operations = 1,
  areReplies = false,
  timeOf = () => 0,
  valueOfMessage = () => 1,
}: Traffic): boolean {
  const limit = new StormLimit({ nodeCount: 5, latencyMs, hasJitter, isRealTime: false });
  const op = { index: 0, time: 0, type: "invoke", process: 0, f: "add", value: 1 } as const;
  for (let count = 0; count < operations; count++) limit.write({ kind: "op", at: 0, op });
  for (let id = 0; id < 20_000; id++) {
    const body = {
      type: "add",
      delta: valueOfMessage(id),
      msg_id: id,
      ...(areReplies && { in_reply_to: id - 1 }),
    };
    limit.write({ kind: "send", at: timeOf(id), id, src: "n0", dest: destOf(id), body });
  }
  return limit.signal.aborted;
}

test("messages that repeat at one instant end the run", () => {
  expect(isStopped({})).toBe(true);
  expect(isStopped({ valueOfMessage: (index) => index % 50 })).toBe(true);
});

test("a run goes on while time passes", () => {
  expect(isStopped({ timeOf: (index) => Math.floor(index / 4_500) })).toBe(false);
});

test("with jitter, repeats within a few milliseconds end the run, but steady gossip does not", () => {
  const network = { latencyMs: 100, hasJitter: true };
  expect(isStopped({ ...network, timeOf: (index) => index * 500 })).toBe(true);
  expect(isStopped({ ...network, timeOf: (index) => index * 20_000 })).toBe(false);
});

test.each([
  [1_000, true],
  [3, false],
])("with jitter, %d copies of each message are a storm: %s", (copies, isStorm) => {
  const valueOfMessage = (index: number) => Math.floor(index / copies);
  expect(isStopped({ latencyMs: 100, hasJitter: true, valueOfMessage })).toBe(isStorm);
});

test("a run goes on while new messages appear among the repeated ones", () => {
  expect(isStopped({ valueOfMessage: (index) => Math.floor(index / 1_000) })).toBe(false);
});

test("a node may forward each of many equal operations at one instant", () => {
  expect(isStopped({ operations: 2_000 })).toBe(false);
});

test("replies without requests end the run, however many operations it had", () => {
  expect(isStopped({ operations: 2_000, areReplies: true })).toBe(true);
});

test("at the default latency, messages that repeat hop after hop end the run", () => {
  expect(isStopped({ latencyMs: 1, timeOf: (index) => index * 1e6 })).toBe(true);
});

test("periodic gossip goes on, on a fast network and on a slow one", () => {
  expect(isStopped({ latencyMs: 1, timeOf: (index) => Math.floor(index / 600) * 1e7 })).toBe(false);
  expect(isStopped({ latencyMs: 100, timeOf: (index) => index * 1e6 })).toBe(false);
});

test("new values for a service do not hide a storm between the nodes", () => {
  const isWrite = (index: number): boolean => index % 3 === 0;
  const destOf = (index: number): string => (isWrite(index) ? "seq-kv" : "n1");
  expect(isStopped({ destOf, valueOfMessage: (index) => (isWrite(index) ? index : 1) })).toBe(true);
});

/** n0 repeats a message to each destination without a pause, while a fault applies. */
function isStoppedDuring(applyFault: (network: SimulatedNetwork) => void, dests: readonly string[]): boolean {
  const limit = new StormLimit({ nodeCount: 3, latencyMs: 1, isRealTime: false });
  const clock = new VirtualClock();
  const latency = { distribution: "constant", mean: 1 } as const;
  const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace: limit });
  const nodes = ["n0", "n1", "n2"];
  for (const node of nodes) network.attach(node, () => {});
  limit.attach({ clock, network, nodes });
  applyFault(network);
  let id = 0;
  for (let at = 0; id < 12_000; at += 1e5) {
    for (const dest of dests)
      limit.write({ kind: "send", at, id: id++, src: "n0", dest, body: { type: "add" } });
  }
  return limit.signal.aborted;
}

test.each<[string, (network: SimulatedNetwork) => void]>([
  ["a partition", (network) => network.block("n1", ["n0"])],
  ["a one-way cut", (network) => network.block("n1", ["n0"], "one-way")],
  ["a lossy link", (network) => network.setLinkFaults([["n0", "n1", 0, 0]])],
  ["a kill", (network) => network.takeDown("n1")],
])("retries that %s drops are no storm, and hide no storm on another link", (_, applyFault) => {
  expect(isStoppedDuring(applyFault, ["n1"])).toBe(false);
  expect(isStoppedDuring(applyFault, ["n1", "n2"])).toBe(true);
});

/** n0 and n1 forward one request to each other. Every hundredth hop, n0 is 10 ms late. */
function isForwardingStopped(preemptedNode: string | null): boolean {
  const limit = new StormLimit({ nodeCount: 3, latencyMs: 1, isRealTime: false });
  const clock = new VirtualClock();
  const latency = { distribution: "constant", mean: 1 } as const;
  const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace: limit });
  const latestPreemptions = new Map<string, { from: Nanoseconds; to: Nanoseconds }>();
  limit.attach({ clock, network, nodes: ["n0", "n1", "n2"], host: { latestPreemptions } });
  let at = 0;
  for (let id = 0; id < 6_000; id++) {
    at += 1e6;
    if (id % 100 === 0) {
      if (preemptedNode !== null) latestPreemptions.set(preemptedNode, { from: at, to: at + 1e7 });
      at += 1e7;
    }
    const body = { type: "send", msg_id: id };
    limit.write({ kind: "send", at, id, src: `n${id % 2}`, dest: `n${(id + 1) % 2}`, body });
  }
  return limit.signal.aborted;
}

test("preemptions do not hide a forwarding loop", () => {
  expect(isForwardingStopped("n0")).toBe(true);
});

test("a node's own pause ends a burst, even while another node is preempted", () => {
  expect(isForwardingStopped(null)).toBe(false);
  expect(isForwardingStopped("n2")).toBe(false);
});

interface Wait {
  readonly dest?: string;
  readonly calls?: number;
  readonly latencyMs?: number;
  readonly hopNs?: Nanoseconds;
  /** The nemesis' operations before the client's request. */
  readonly faults?: readonly string[];
  readonly hasClientGivenUp?: boolean;
  readonly isCalledBack?: boolean;
}

/** n0 resends the same request after every reply, while a client's request is pending. */
function isWaitStopped(wait: Wait): boolean {
  const { dest = "lin-kv", calls = 10_000, latencyMs = 1, hopNs = 1e6, faults = [] } = wait;
  const limit = new StormLimit({ nodeCount: 2, latencyMs, isRealTime: false });
  const op = { index: 0, time: 0, type: "invoke", process: 0, f: "add", value: 1 } as const;
  for (const f of faults)
    limit.write({ kind: "op", at: 0, op: { ...op, type: "info", process: "nemesis", f } });
  limit.write({ kind: "op", at: 0, op });
  for (let id = 0; id < calls; id++) {
    const call = (src: string, callee: string): void => {
      const at = id * hopNs;
      limit.write({ kind: "send", at, id, src, dest: callee, body: { type: "lock", msg_id: id } });
      const refusal = { type: "error", in_reply_to: id };
      limit.write({ kind: "send", at: at + hopNs, id, src: callee, dest: src, body: refusal });
    };
    call("n0", dest);
    if (wait.isCalledBack)
      limit.write({ kind: "send", at: (id + 1) * hopNs, id, src: dest, dest: "n0", body: { type: "lock" } });
    const isTimeout = wait.hasClientGivenUp === true && id === calls / 2;
    if (isTimeout) limit.write({ kind: "op", at: id * hopNs, op: { ...op, type: "info" }, request: 0 });
  }
  return limit.signal.aborted;
}

test("a node may spin on a lock, at a service or at a peer", () => {
  expect(isWaitStopped({})).toBe(false);
  expect(isWaitStopped({ dest: "n1" })).toBe(false);
});

test("a spin ends the run once a client has given up, with or without latency", () => {
  expect(isWaitStopped({ hasClientGivenUp: true })).toBe(true);
  expect(isWaitStopped({ hasClientGivenUp: true, latencyMs: 0, hopNs: 2e5, dest: "n1" })).toBe(true);
});

test("a spin may outlast a client while a fault holds up the lock's owner", () => {
  expect(isWaitStopped({ hasClientGivenUp: true, faults: ["pause"] })).toBe(false);
  expect(isWaitStopped({ hasClientGivenUp: true, faults: ["pause", "resume"] })).toBe(true);
});

test("a spin that would fill the memory ends the run", () => {
  expect(isWaitStopped({ calls: 260_000, hopNs: 2e5 })).toBe(true);
});

test("a message that goes round ends the run although each copy is answered", () => {
  expect(isWaitStopped({ dest: "n1", isCalledBack: true })).toBe(true);
});

function isStoppedInRealTime(operations: number, messages: number, seconds: number): boolean {
  const limit = new StormLimit({ nodeCount: 5, latencyMs: 0, isRealTime: true });
  const op = { index: 0, time: 0, type: "invoke", process: 0, f: "read", value: null } as const;
  for (let count = 0; count < operations; count++) limit.write({ kind: "op", at: 0, op });
  const send = { kind: "send", at: seconds * 1e9, id: 0, src: "n0", dest: "n1", body: {} } as const;
  for (let count = 0; count < messages; count++) limit.write(send);
  return limit.signal.aborted;
}

test("in real time, a storm ends the run", () => {
  expect(isStoppedInRealTime(20, 500_001, 30)).toBe(true);
});

test("in real time, a small storm, a run with many operations and a long run go on", () => {
  expect(isStoppedInRealTime(20, 400_000, 30)).toBe(false);
  expect(isStoppedInRealTime(2_000, 600_000, 30)).toBe(false);
  expect(isStoppedInRealTime(20, 600_000, 3_600)).toBe(false);
});

/** Sends paced messages after ten operations. Returns how many were sent before the stop, and how often it asked. */
function resend({ projectedRest, isResending }: { projectedRest: number | null; isResending: boolean }) {
  const limit = new StormLimit({ nodeCount: 2, latencyMs: 100, isRealTime: false });
  for (let index = 0; index < 10; index++) {
    const op = { index, time: 0, type: "invoke", process: index, f: "broadcast", value: index } as const;
    limit.write({ kind: "op", at: 0, op });
  }
  let checks = 0;
  const check = (): boolean => {
    checks += 1;
    return isResending;
  };
  let sent = 0;
  while (sent < 12_000 && !limit.signal.aborted) {
    limit.write({ kind: "send", at: sent * 1e6, id: sent, src: "n0", dest: "n1", body: { type: "gossip" } });
    limit.limitResending(() => projectedRest, check);
    sent += 1;
  }
  return { sent, checks };
}

test.each([
  ["is stopped at the limit per operation", 600_000, true, { sent: 10_001, checks: 1 }],
  ["goes on, and is examined only once, if it is gossip", 600_000, false, { sent: 12_000, checks: 1 }],
  ["goes on if real time would not stop it", 400_000, true, { sent: 12_000, checks: 0 }],
  ["goes on if it is within its budget", null, true, { sent: 12_000, checks: 0 }],
])("heavy traffic on a timer %s", (_, projectedRest, isResending, expected) => {
  expect(resend({ projectedRest, isResending })).toEqual(expected);
});

/** n0 and n1 ask each other for a count, and ask again after each reply and a pause. */
function isMutualPollingStopped(pauseNs: Nanoseconds): boolean {
  const limit = new StormLimit({ nodeCount: 2, latencyMs: 0, isRealTime: false });
  const links = [
    { src: "n0", dest: "n1" },
    { src: "n1", dest: "n0" },
  ];
  let id = 0;
  for (let round = 0; round < 3_000; round++) {
    const at = round * pauseNs;
    const requests = links.map((link) => ({ ...link, id: id++, body: { type: "pull", msg_id: round } }));
    const reply = { type: "pull_ok", in_reply_to: round, count: 0 };
    const replies = links.map((link) => ({ ...link, id: id++, body: reply }));
    for (const messages of [requests, replies]) {
      for (const message of messages) limit.write({ kind: "send", at, ...message });
      for (const message of messages) limit.write({ kind: "recv", at, id: message.id });
    }
  }
  return limit.signal.aborted;
}

test("nodes that poll each other are stopped only if they never let the clock advance", () => {
  expect(isMutualPollingStopped(0)).toBe(true);
  expect(isMutualPollingStopped(1e6)).toBe(false);
});
