/** The rules of the example Raft that the random faults of `model.test.ts` seldom reach. */

import { anySeed, checkScenarios } from "@gossip-glomers/fault-scenarios";
import { kafka, linKvWorkload, type Node, txnRwRegister } from "@gossip-glomers/protocol";
import { cluster, probe } from "@gossip-glomers/protocol/testing";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { serveKafka } from "../../examples/raft/kafka.ts";
import { serveLinKv } from "../../examples/raft/lin-kv.ts";
import { appendEntries, requestVote } from "../../examples/raft/messages.ts";
import { startRaft } from "../../examples/raft/raft.ts";
import { Replica } from "../../examples/raft/replica.ts";
import type { Change, Storage } from "../../examples/raft/state.ts";
import { serveTxn } from "../../examples/raft/txn.ts";

const { read, write, cas } = linKvWorkload;

/** Longer than a batch waits, and much shorter than the time between heartbeats. */
const AFTER_BATCH_MS = 10;

function createStorage(disk: Change[] = []): Storage {
  return { recovered: [...disk], save: (change) => disk.push(change) };
}

function serve(node: Node, disk: Change[] = []): void {
  const replica = new Replica(node, createStorage(disk));
  for (const serveWorkload of [serveLinKv, serveKafka, serveTxn]) serveWorkload(node, replica);
}

/** Starts a cluster of one node, and waits until that leads. */
async function startAlone(disk: Change[] = []) {
  const node = await probe((self) => serve(self, disk));
  await node.world.advance(1000);
  return node;
}

/** Starts n0. The test plays the other nodes. */
async function startNode(disk: Change[] = [], nodeCount = 3) {
  const applied: string[] = [];
  const node = await probe(
    (self) => void startRaft(self, createStorage(disk), (command) => applied.push(command)),
    { nodeIds: Array.from({ length: nodeCount }, (_, index) => `n${index}`) },
  );
  const findLast = (type: string, term: number) =>
    node.sent.findLast(({ dest, body }) => dest === "n1" && body.type === type && body.term === term);
  const waitFor = (type: string, term: number) =>
    node.world.advanceUntil(() => findLast(type, term) !== undefined, 5000);
  const answer = async (type: string, term: number, fields: object): Promise<void> => {
    expect(await waitFor(type, term)).toBe(true);
    const msgId = Number(findLast(type, term)?.body.msg_id);
    node.deliver("n1", { type: `${type}_ok`, in_reply_to: msgId, term, ...fields });
    await node.world.advance(1);
  };
  const forward = (...commands: readonly string[]): void => {
    for (const command of commands) node.deliver("n1", { type: "forward", command });
  };
  return { node, applied, findLast, waitFor, answer, forward };
}

/** Starts n0 as the leader of term 1. `listSent` leaves out the election and the first heartbeat. */
async function startLeader(disk: Change[] = []) {
  const leader = await startNode(disk);
  await leader.answer("request_vote", 1, { voteGranted: true });
  const start = leader.node.sent.length;
  const listSent = (peer: string) =>
    leader.node.sent
      .slice(start)
      .filter(({ dest }) => dest === peer)
      .map(({ body }) => body);
  return { ...leader, listSent };
}

function buildAppend(...commands: readonly string[]) {
  const entries = commands.map((command) => ({ term: 1, command }));
  return { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
}

/** The disk of a node that has not voted in `currentTerm`. */
function buildDisk(currentTerm: number, entryTerms: readonly number[]): Change[] {
  return [
    { kind: "term", term: currentTerm, votedFor: null },
    { kind: "entries", index: 1, entries: entryTerms.map((term) => ({ term, command: "old" })) },
  ];
}

test("a node votes once per term, also across a restart", async () => {
  const disk: Change[] = [];
  const request = { term: 1, lastLogIndex: 0, lastLogTerm: 0 };
  const before = await startNode(disk);
  expect(await before.node.request("n1", requestVote, request)).toEqual({ term: 1, voteGranted: true });
  const after = await startNode(disk);
  expect(await after.node.request("n2", requestVote, request)).toEqual({ term: 1, voteGranted: false });
});

test("a vote counts only in its own term", async () => {
  const { findLast, waitFor, answer } = await startNode();
  await waitFor("request_vote", 2);
  await answer("request_vote", 1, { voteGranted: true });
  expect(findLast("append_entries", 2)).toBeUndefined();
  await answer("request_vote", 2, { voteGranted: true });
  expect(findLast("append_entries", 2)).toBeDefined();
});

test("a request neither removes nor commits the entries beyond its own", async () => {
  const { node, applied } = await startNode([], 5);
  await node.request("n1", appendEntries, buildAppend("a", "b"));
  await node.request("n1", appendEntries, { ...buildAppend("a"), leaderCommit: 2 });
  expect(applied).toEqual(["a"]);
  await node.request("n1", appendEntries, {
    ...buildAppend(),
    prevLogIndex: 2,
    prevLogTerm: 1,
    leaderCommit: 2,
  });
  expect(applied).toEqual(["a", "b"]);
});

test("a leader commits an entry of an earlier term only along with one of its own", async () => {
  const { node, applied, answer, forward } = await startNode([
    { kind: "term", term: 1, votedFor: "n0" },
    { kind: "entries", index: 1, entries: buildAppend("old").entries },
  ]);
  await answer("request_vote", 2, { voteGranted: true });
  await answer("append_entries", 2, { success: true });
  expect(applied).toEqual([]);
  forward("new");
  await node.world.advance(AFTER_BATCH_MS);
  await answer("append_entries", 2, { success: true });
  expect(applied).toEqual(["old", "new"]);
});

test("commands that arrive together share one sync, and one request per follower", async () => {
  const disk: Change[] = [];
  const { node, forward, listSent } = await startLeader(disk);
  forward("a", "b", "c");
  await node.world.advance(AFTER_BATCH_MS);
  const { entries } = buildAppend("a", "b", "c");
  expect(disk.filter(({ kind }) => kind === "entries")).toEqual([{ kind: "entries", index: 1, entries }]);
  expect(listSent("n2")).toMatchObject([{ entries }]);
});

test("a leader counts itself only for entries that it has synced", async () => {
  const disk: Change[] = [];
  const savedAtCommit: unknown[] = [];
  const node = await probe(
    (self) => void startRaft(self, createStorage(disk), () => savedAtCommit.push(disk.at(-1))),
  );
  await node.world.advance(1000);
  node.deliver("n1", { type: "forward", command: "a" });
  await node.world.advance(AFTER_BATCH_MS);
  expect(savedAtCommit).toMatchObject([{ entries: [{ command: "a" }] }]);
});

test("a deposed leader drops its batch", async () => {
  const disk: Change[] = [];
  const { node, forward } = await startLeader(disk);
  forward("a");
  await node.request("n2", appendEntries, { ...buildAppend(), term: 2 });
  await node.world.advance(AFTER_BATCH_MS);
  expect(disk.filter(({ kind }) => kind === "entries")).toEqual([]);
});

test.each([
  { nodeCount: 3, term: 1, committed: ["a"] },
  { nodeCount: 3, term: 2, committed: [] },
  { nodeCount: 4, term: 1, committed: [] },
])(
  "a follower among $nodeCount nodes that accepts an entry of term 1 in term $term commits $committed",
  async ({ nodeCount, term, committed }) => {
    const { node, applied } = await startNode([], nodeCount);
    await node.request("n1", appendEntries, { ...buildAppend("a"), term });
    expect(applied).toEqual(committed);
  },
);

test("a follower that is far behind gets one request per reply, and none per batch", async () => {
  const { node, applied, answer, forward, listSent } = await startLeader();
  const commands = Array.from({ length: 100 }, (_, index) => String(index));
  forward(...commands);
  await node.world.advance(AFTER_BATCH_MS);
  forward("last");
  await node.world.advance(AFTER_BATCH_MS);
  await answer("append_entries", 1, { success: true });
  await answer("append_entries", 1, { success: true });
  expect(applied).toEqual([...commands, "last"]);
  expect(listSent("n2")).toHaveLength(1);
});

test.each([
  { term: 3, lastLogTerm: 2, lastLogIndex: 2, voteGranted: true },
  { term: 4, lastLogTerm: 3, lastLogIndex: 1, voteGranted: true },
  { term: 4, lastLogTerm: 2, lastLogIndex: 1, voteGranted: false },
  { term: 4, lastLogTerm: 1, lastLogIndex: 9, voteGranted: false },
  { term: 2, lastLogTerm: 2, lastLogIndex: 2, voteGranted: false },
])(
  "a voter in term 3 with two entries of term 2 decides %j, also if asked again",
  async ({ voteGranted, ...request }) => {
    const { node } = await startNode(buildDisk(3, [2, 2]));
    const reply = { term: Math.max(3, request.term), voteGranted };
    expect(await node.request("n1", requestVote, request)).toEqual(reply);
    expect(await node.request("n1", requestVote, request)).toEqual(reply);
  },
);

test("a candidate that has become a follower ignores a late vote", async () => {
  const { node, waitFor, answer } = await startNode();
  await waitFor("request_vote", 1);
  await node.request("n2", appendEntries, { ...buildAppend(), term: 2 });
  await answer("request_vote", 1, { voteGranted: true });
  expect(node.sent.filter(({ body }) => body.type === "append_entries")).toEqual([]);
});

test("a candidate follows the winner of its term, even if their logs differ", async () => {
  const { node, waitFor, forward } = await startNode();
  await waitFor("request_vote", 1);
  await node.request("n2", appendEntries, { ...buildAppend(), prevLogIndex: 1, prevLogTerm: 1 });
  forward("a");
  expect(node.sent.at(-1)).toMatchObject({ dest: "n2", body: { type: "forward" } });
});

test("a follower neither obeys nor follows a deposed leader", async () => {
  const { node, forward } = await startNode();
  await node.request("n2", appendEntries, { ...buildAppend(), term: 2 });
  expect(await node.request("n1", appendEntries, buildAppend("a"))).toMatchObject({
    term: 2,
    success: false,
  });
  forward("b");
  expect(node.sent.at(-1)).toMatchObject({ dest: "n2", body: { type: "forward" } });
});

test("a candidate and a leader adopt a later term from a reply", async () => {
  const disk: Change[] = [];
  const { answer } = await startNode(disk);
  await answer("request_vote", 1, { term: 5, voteGranted: false });
  expect(disk.at(-1)).toEqual({ kind: "term", term: 5, votedFor: null });
  await answer("request_vote", 6, { voteGranted: true });
  await answer("append_entries", 6, { term: 9, success: false, retryIndex: 1 });
  expect(disk.at(-1)).toEqual({ kind: "term", term: 9, votedFor: null });
});

test.each([
  {
    name: "a granted vote",
    body: { type: "request_vote", lastLogIndex: 1, lastLogTerm: 1 },
    postpones: true,
  },
  {
    name: "a refused vote",
    body: { type: "request_vote", lastLogIndex: 0, lastLogTerm: 0 },
    postpones: false,
  },
  {
    name: "a log mismatch",
    body: { type: "append_entries", prevLogIndex: 5, prevLogTerm: 1 },
    postpones: true,
  },
  { name: "a deposed leader", body: { type: "append_entries", term: 1 }, postpones: false },
])("$name postpones an election: $postpones", async ({ body, postpones }) => {
  const { node } = await startNode(buildDisk(2, [1]));
  for (let term = 2; term < 20; term++) {
    await node.request("n1", { ...buildAppend(), term, ...body });
    await node.world.advance(250);
  }
  expect(node.sent.every((message) => message.body.type !== "request_vote")).toBe(postpones);
});

test("a re-elected leader ignores a confirmation from its earlier term", async () => {
  const { node, applied, answer, forward } = await startLeader();
  forward("a", "b");
  await node.world.advance(AFTER_BATCH_MS);
  await node.request("n2", appendEntries, {
    ...buildAppend(),
    term: 3,
    entries: [{ term: 2, command: "c" }],
  });
  await answer("request_vote", 4, { voteGranted: true });
  forward("d");
  await node.world.advance(AFTER_BATCH_MS);
  await answer("append_entries", 1, { success: true });
  expect(applied).toEqual([]);
});

test("a leader retries a refusal at once, and late replies do not move it back", async () => {
  const { node, answer, findLast, forward } = await startNode(buildDisk(1, [1, 1, 1]));
  await answer("request_vote", 2, { voteGranted: true });
  const lateReplies = [];
  for (const fields of [{ success: true }, { success: false, retryIndex: 1 }]) {
    lateReplies.push({ ...fields, in_reply_to: Number(findLast("append_entries", 2)?.body.msg_id) });
    forward("a");
    await node.world.advance(AFTER_BATCH_MS);
  }
  await answer("append_entries", 2, { success: false, retryIndex: 2 });
  expect(findLast("append_entries", 2)?.body.prevLogIndex).toBe(1);
  await answer("append_entries", 2, { success: true });
  for (const reply of lateReplies) node.deliver("n1", { type: "append_entries_ok", term: 2, ...reply });
  await node.world.advance(200);
  expect(findLast("append_entries", 2)?.body.prevLogIndex).toBe(5);
});

test.each([
  { prevLogIndex: 9, retryIndex: 5 },
  { prevLogIndex: 4, retryIndex: 2 },
])(
  "a refusal at $prevLogIndex skips back to $retryIndex, and commits nothing",
  async ({ prevLogIndex, retryIndex }) => {
    const { node, applied } = await startNode(buildDisk(2, [1, 2, 2, 2]));
    const request = { term: 3, prevLogIndex, prevLogTerm: 3, entries: [], leaderCommit: 4 };
    expect(await node.request("n1", appendEntries, request)).toEqual({ term: 3, success: false, retryIndex });
    expect(applied).toEqual([]);
  },
);

test.each([1, 3])("a conflicting entry of term %i replaces all later entries of term 2", async (term) => {
  const { node, applied } = await startNode(buildDisk(2, [1, 2, 2]));
  const heartbeat = { ...buildAppend(), term: 3, leaderCommit: 2 };
  const append = (fields: object) => node.request("n1", appendEntries, { ...heartbeat, ...fields });
  expect(await append({ prevLogIndex: 2, prevLogTerm: term })).toMatchObject({ success: false });
  await append({ prevLogIndex: 1, prevLogTerm: 1, entries: [{ term, command: "new" }] });
  expect(applied).toEqual(["old", "new"]);
  expect(await append({ prevLogIndex: 3, prevLogTerm: 2 })).toMatchObject({ success: false });
});

test("a cas ignores the order of a value's fields, also when it is replayed", async () => {
  const disk: Change[] = [];
  const node = await startAlone(disk);
  await node.request("c1", write, { key: 1, value: { a: 1, b: 2 } });
  await node.request("c1", cas, { key: 1, from: { b: 2, a: 1 }, to: "swapped" });
  const restarted = await startAlone(disk);
  expect(await restarted.request("c2", read, { key: 1 })).toEqual({ value: "swapped" });
});

test("a cas that glomers 0.5.0 refused for the order of its fields stays refused in a replay", async () => {
  const operations = [
    { key: 1, to: { a: 1, b: 2 }, kind: "write" },
    { key: 1, from: { b: 2, a: 1 }, to: "refused", kind: "cas" },
    { key: 1, from: { a: 1, b: 2 }, to: "acknowledged", kind: "cas" },
  ];
  const entries = operations.map((operation, serial) => ({
    term: 1,
    command: JSON.stringify({ client: "c1", serial, operation }),
  }));
  const node = await startAlone([
    { kind: "term", term: 1, votedFor: "n0" },
    { kind: "entries", index: 1, entries },
  ]);
  expect(await node.request("c2", read, { key: 1 })).toEqual({ value: "acknowledged" });
});

test("a consumer reads a long log in several polls, without gaps", async () => {
  const node = await startAlone();
  const entries = Array.from({ length: 1100 }, (_, offset) => [offset, offset]);
  for (const [, msg] of entries) node.deliver(`c${msg}`, { type: "send", msg_id: 0, key: "k", msg });
  await node.world.advance(AFTER_BATCH_MS);
  const poll = (offset: number) => node.request("c1", kafka.poll, { offsets: { k: offset } });
  expect(await poll(-1)).toEqual({ msgs: { k: entries.slice(0, 1000) } });
  expect(await poll(1000)).toEqual({ msgs: { k: entries.slice(1000) } });
});

test("a node that has committed nothing in its term does not answer a poll from its own state", async () => {
  const node = await probe((self) => serve(self));
  const poll = () => node.request("c1", kafka.poll, { offsets: { k: 0 } });
  await expect(poll()).rejects.toMatchObject({ definite: true });
  await node.world.advance(1000);
  await poll();
  await node.request("n1", requestVote, { term: 2, lastLogIndex: 0, lastLogTerm: 0 });
  await expect(poll()).rejects.toMatchObject({ definite: true });
});

test("a request that is not committed fails indefinitely, before its client gives up", async () => {
  const node = await probe((self) => serve(self), { nodeIds: ["n0", "n1", "n2"] });
  await node.request("n1", appendEntries, buildAppend());
  await expect(node.request("c1", write, { key: 1, value: 1 })).rejects.toMatchObject({ definite: false });
  expect(node.world.now).toBeLessThan(1000);
});

test.each([
  { type: "send", key: "k", msg: 2 ** 60 },
  { type: "txn", txn: [["w", 1, 2 ** 60]] },
])("a $type with a number that may have been rounded is refused", async (body) => {
  const node = await startAlone();
  node.node.receive({ src: "c1", dest: "n0", body: { ...body, msg_id: 1 } });
  await node.world.advance(AFTER_BATCH_MS);
  expect(node.sent).toMatchObject([{ body: { type: "error" } }]);
});

test("a send that is forwarded twice is appended once", async () => {
  const node = await startAlone();
  const command = JSON.stringify({ client: "c1", serial: 1, operation: { kind: "send", key: "k", msg: 1 } });
  node.deliver("n1", { type: "forward", command });
  node.deliver("n1", { type: "forward", command });
  expect(await node.request("c2", kafka.send, { key: "k", msg: 2 })).toEqual({ offset: 1 });
});

test("the first poll of a term commits the earlier sends, and later polls bypass the log", async () => {
  const disk: Change[] = [];
  const before = await startAlone(disk);
  await before.request("c1", kafka.send, { key: "k", msg: 7 });
  const after = await startAlone(disk);
  const poll = () => after.request("c2", kafka.poll, { offsets: { k: 0 } });
  expect(await poll()).toEqual({ msgs: { k: [[0, 7]] } });
  const syncCount = disk.length;
  expect(await poll()).toEqual({ msgs: { k: [[0, 7]] } });
  expect(disk).toHaveLength(syncCount);
});

test("without a leader, a send fails definitely, but a consumer's commit does not", async () => {
  const node = await probe((self) => serve(self));
  await expect(node.request("c1", kafka.send, { key: "k", msg: 1 })).rejects.toMatchObject({
    definite: true,
  });
  const commit = node.request("c1", kafka.commit_offsets, { offsets: { k: 0 } });
  await expect(commit).rejects.toMatchObject({ definite: false });
});

test("a committed offset never decreases", async () => {
  const node = await startAlone();
  await node.request("c1", kafka.commit_offsets, { offsets: { k: 5 } });
  await node.request("c2", kafka.commit_offsets, { offsets: { k: 3 } });
  const listed = await node.request("c2", kafka.list_committed_offsets, { keys: ["k", "other"] });
  expect(listed).toEqual({ offsets: { k: 5 } });
});

test("a cluster elects a leader, whatever its seed and with or without latency", async () => {
  await checkScenarios(
    fc.record({ seed: anySeed, latencyMs: fc.constantFrom(0, 5, 50) }),
    20,
    async (options) => {
      const { node, advance } = await cluster((self) => serve(self), options);
      await advance(5000);
      expect(await node("n0").request("c1", write, { key: "x", value: 1 })).toEqual({});
    },
  );
});

test("a transaction sees the one that another node has just acknowledged", async () => {
  const { nodes, advance } = await cluster((self) => serve(self), { latencyMs: 5 });
  await advance(2000);
  let previous: string | null = null;
  for (const node of nodes) {
    const { txn } = await node.request(`c-${node.id}`, txnRwRegister.txn, {
      txn: [
        ["r", 1, null],
        ["w", 1, node.id],
      ],
    });
    expect(txn?.[0]).toEqual(["r", 1, previous]);
    previous = node.id;
  }
});

test("a stored log of lin-kv is replayed, past its failed operations", async () => {
  const { entries } = buildAppend(
    '{"client":"c1","serial":1,"operation":{"kind":"read","key":"x"}}',
    '{"client":"c1","serial":2,"operation":{"kind":"write","key":"x","to":1}}',
    '{"client":"c1","serial":3,"operation":{"kind":"cas","key":"x","from":0,"to":9}}',
    '{"client":"c1","serial":4,"operation":{"kind":"cas","key":"x","from":1,"to":2}}',
  );
  const node = await startAlone([
    { kind: "term", term: 1, votedFor: "n0" },
    { kind: "entries", index: 1, entries },
  ]);
  expect(await node.request("c2", read, { key: "x" })).toEqual({ value: 2 });
});

test("any two of three nodes serve, and the third refuses until it has caught up", async () => {
  let cutOff = "";
  const { node, advance } = await cluster((self) => serve(self), {
    latencyMs: 5,
    loses: ({ src, dest }) => src === cutOff || dest === cutOff,
  });
  await advance(2000);
  await node("n0").request("c0", write, { key: "x", value: 0 });
  for (const index of [0, 1, 2]) {
    cutOff = `n${index}`;
    await advance(3000);
    const other = (index + 2) % 3;
    await node(`n${other}`).request(`c${other}`, cas, { key: "x", from: index, to: index + 1 });
    await expect(node(cutOff).request(`c${index}`, read, { key: "x" })).rejects.toThrow(/leader|in time/);
  }
  expect(await node("n0").request("c0", read, { key: "x" })).toEqual({ value: 3 });
});
