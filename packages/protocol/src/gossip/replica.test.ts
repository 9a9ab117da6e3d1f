import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createLoneReplica } from "../../test/log-replica.ts";
import type { Replica } from "./replica.ts";
import { isBehind } from "./version-vector.ts";

interface TestReplica {
  readonly replica: Replica<number>;
  /** The values in the order in which they were applied. */
  readonly applied: number[];
}

interface TestReplicaOptions {
  readonly writer?: string;
  readonly isNeeded?: (value: number) => boolean;
}

/** Creates a replica for one of three nodes. */
function createReplica(nodeIndex: number, options: TestReplicaOptions = {}): TestReplica {
  const { writer = `n${nodeIndex}`, isNeeded = () => true } = options;
  const applied: number[] = [];
  const apply = (value: number): void => void applied.push(value);
  const replica = createLoneReplica({ nodeIndex, nodeCount: 3, writer }, { apply, isNeeded });
  return { replica, applied };
}

/** Sends deltas until the receiver has caught up, and returns how many that took. */
function sync(sender: TestReplica, receiver: TestReplica): number {
  let deltaCount = 0;
  while (receiver.replica.merge(sender.replica.computeDelta(receiver.replica.version))) deltaCount += 1;
  return deltaCount;
}

const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

test("a delta contains only the missing entries, and merging it twice changes nothing", () => {
  const a = createReplica(0);
  const b = createReplica(1);
  a.replica.append(10);
  sync(a, b);
  a.replica.append(11);
  const delta = a.replica.computeDelta(b.replica.version);
  expect(delta.entries).toEqual([[6, "n0", 11]]);
  expect(b.replica.merge(delta)).toBe(true);
  expect(b.replica.merge(delta)).toBe(false);
  expect(b.applied).toEqual([10, 11]);
});

test("a relayed entry is applied after the entries that its writer had seen", () => {
  const a = createReplica(0);
  const b = createReplica(1);
  const c = createReplica(2);
  a.replica.append(1);
  a.replica.append(2);
  sync(a, b);
  b.replica.append(3);
  sync(b, c);
  expect(c.applied).toEqual([1, 2, 3]);
});

test("a restarted replica rejects a delta that was computed for its previous incarnation", () => {
  const a = createReplica(0);
  const b = createReplica(1);
  a.replica.append(1);
  sync(a, b);
  a.replica.append(2);
  const lateDelta = a.replica.computeDelta(b.replica.version);
  const restarted = createReplica(1);
  expect(restarted.replica.merge(lateDelta)).toBe(false);
  sync(a, restarted);
  expect(restarted.applied).toEqual([1, 2]);
});

test("a backlog is split into deltas of 5,000 entries", () => {
  const a = createReplica(0);
  const b = createReplica(1);
  for (const value of range(12_000)) a.replica.append(value);
  const { entries, upTo } = a.replica.computeDelta({});
  expect(upTo).toBe(entries.at(-1)?.[0]);
  expect(sync(a, b)).toBe(3);
  expect(b.applied).toEqual(range(12_000));
});

test("a delta ends before a value that would make it too long, and the next one starts there", () => {
  const applied: number[] = [];
  const sender = createLoneReplica<string>({ nodeIndex: 0, nodeCount: 2, writer: "n0" }, { apply() {} });
  const receiver = createLoneReplica<string>(
    { nodeIndex: 1, nodeCount: 2, writer: "n1" },
    {
      apply: (value) => applied.push(value.length),
    },
  );
  const lengths = [2 ** 23, 2 ** 23, 1];
  for (const length of lengths) sender.append("x".repeat(length));
  receiver.merge(sender.computeDelta(receiver.version));
  expect(applied).toEqual([2 ** 23]);
  receiver.merge(sender.computeDelta(receiver.version));
  expect(applied).toEqual(lengths);
});

test("no entry is lost when a delta is cut between two entries with the same timestamp", () => {
  const before = createReplica(0, { writer: "n0-before" });
  const after = createReplica(0, { writer: "n0-after" });
  const relay = createReplica(1);
  const receiver = createReplica(2);
  let lastTimestamp = 0;
  for (const value of range(5_000)) lastTimestamp = before.replica.append(value);
  // The restarted node has missed the last entry, so it reuses that entry's timestamp.
  const delta = before.replica.computeDelta({});
  after.replica.merge({ ...delta, upTo: lastTimestamp - 3, entries: delta.entries.slice(0, -1) });
  expect(after.replica.append(5_000)).toBe(lastTimestamp);
  sync(before, relay);
  sync(after, relay);
  sync(relay, receiver);
  expect(receiver.applied).toHaveLength(5_001);
});

test("compaction drops superseded entries, and a new replica still catches up", () => {
  const a = createReplica(0, { isNeeded: (value) => value >= 9_990 });
  const b = createReplica(1);
  for (const value of range(10_000)) a.replica.append(value);
  sync(a, b);
  expect(b.applied).toEqual(range(10_000).slice(9_990));
  expect(isBehind(b.replica.version, a.replica.version)).toBe(false);
});

test("compaction waits until the log has doubled", () => {
  let checkCount = 0;
  function isNeeded(): boolean {
    checkCount += 1;
    return true;
  }
  const { replica } = createReplica(0, { isNeeded });
  for (const value of range(30_000)) replica.append(value);
  expect(checkCount).toBe(10_000 + 20_000);
});

test("despite loss, duplication and reordering, a replica has exactly what its vector covers", async () => {
  const step = fc.oneof(
    fc.record({ appendAt: fc.nat(2) }),
    fc.record({ sender: fc.nat(2), receiver: fc.nat(2) }),
    fc.record({ deliver: fc.nat(10) }),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: "max" }), (steps) => {
      const nodes = range(3).map((nodeIndex) => createReplica(nodeIndex));
      const written: { writer: string; timestamp: number; value: number }[] = [];
      // A delta stays in flight forever, so it may be delivered late, twice or never.
      const inFlight: (() => void)[] = [];
      for (const [value, step] of steps.entries()) {
        if ("appendAt" in step) {
          const replica = nodes[step.appendAt]?.replica;
          if (replica) written.push({ writer: replica.writer, timestamp: replica.append(value), value });
        } else if ("deliver" in step) {
          inFlight[step.deliver]?.();
        } else {
          const sender = nodes[step.sender]?.replica;
          const receiver = nodes[step.receiver]?.replica;
          if (sender === undefined || receiver === undefined) continue;
          const delta = sender.computeDelta(receiver.version);
          inFlight.push(() => receiver.merge(delta));
        }
      }
      for (const { replica, applied } of nodes) {
        const covered = written.filter(
          ({ writer, timestamp }) => timestamp <= (replica.version[writer] ?? 0),
        );
        expect(applied.toSorted((a, b) => a - b)).toEqual(covered.map(({ value }) => value));
      }
    }),
  );
});
