import { expect, test } from "vitest";
import { type Journal, Node } from "../index.ts";
import { TestRuntime } from "../testing/index.ts";
import { Clock } from "./clock.ts";
import { type Change, Replica } from "./replica.ts";
import type { StateMachine } from "./state-machine.ts";

type Write = readonly [key: number, value: string];

/** The growth that `docs/gossip.md` allows between compactions, however small the log is. */
const CONSTANT_CHARS = 4_000_000;

const LARGE_VALUE = "x".repeat(250_000);

class MemoryJournal implements Journal<Change<Write>> {
  records: Change<Write>[] = [];
  rewriteCount = 0;

  recover(): Change<Write>[] {
    return [...this.records];
  }

  append(record: Change<Write>): void {
    this.records.push(record);
  }

  replace(records: Iterable<Change<Write>>): void {
    this.records = [...records];
    this.rewriteCount += 1;
  }

  /** The total length of the saved values. */
  get valueChars(): number {
    const entries = this.records.flatMap((record) => record.entries);
    return entries.reduce((sum, [, , [, value]]) => sum + value.length, 0);
  }
}

/** Creates last-write-wins registers that only remember their timestamps. */
function createRegisters(): StateMachine<Write> {
  const timestampsByKey = new Map<number, number>();
  return {
    apply: ([key], timestamp) => timestampsByKey.set(key, timestamp),
    isNeeded: ([key], timestamp) => timestampsByKey.get(key) === timestamp,
  };
}

function openReplica(journal: MemoryJournal, stateMachine = createRegisters()): Replica<Write> {
  const clock = new Clock({ nodeIndex: 0, nodeCount: 2, readPhysicalTime: () => 0 });
  return new Replica(new Node(new TestRuntime()), { writer: "n0-a", clock, stateMachine, journal });
}

test.each([1, 100])(
  "however often %d large values are overwritten, the journal follows their size",
  (keyCount) => {
    const journal = new MemoryJournal();
    const replica = openReplica(journal);
    let peakChars = 0;
    for (let count = 0; count < 2_000; count += 1) {
      replica.append([count % keyCount, LARGE_VALUE]);
      peakChars = Math.max(peakChars, journal.valueChars);
    }
    expect(peakChars).toBeLessThan(2.5 * keyCount * LARGE_VALUE.length + CONSTANT_CHARS);
    // Each rewrite copies the live data, so it must take as much new data to cause the next.
    expect(journal.rewriteCount).toBeLessThan(2_000 / Math.max(keyCount, 10));
  },
);

test("large values that small ones have replaced are dropped within 10,000 entries", () => {
  const journal = new MemoryJournal();
  const replica = openReplica(journal);
  for (let key = 0; key < 100; key += 1) replica.append([key, LARGE_VALUE]);
  for (let count = 0; count < 10_100; count += 1) replica.append([count % 100, ""]);
  expect(journal.valueChars).toBe(0);
});

test("a journal without garbage is not rewritten, while it grows or after a restart", () => {
  const journal = new MemoryJournal();
  const replica = openReplica(journal);
  for (let key = 0; key < 100; key += 1) replica.append([key, LARGE_VALUE]);
  openReplica(journal);
  expect(journal.rewriteCount).toBe(0);
});

test("a journal that is mostly garbage shrinks when it is opened, and keeps its version vector", () => {
  const journal = new MemoryJournal();
  const neverCompacted = openReplica(journal, { apply() {} });
  for (let count = 0; count < 100; count += 1) neverCompacted.append([0, LARGE_VALUE]);
  openReplica(journal);
  expect(journal.valueChars).toBe(LARGE_VALUE.length);
  expect(openReplica(journal).version).toEqual(neverCompacted.version);
});

test("merges that bring only a version vector do not fill the journal", () => {
  const journal = new MemoryJournal();
  const replica = openReplica(journal);
  const longWriter = `n1-${"a".repeat(100_000)}`;
  for (let timestamp = 1; timestamp <= 200; timestamp += 1) {
    replica.merge({ since: {}, known: { [longWriter]: timestamp }, upTo: timestamp, entries: [] });
  }
  expect(journal.records.length * longWriter.length).toBeLessThan(1.1 * CONSTANT_CHARS);
});

test("the journal and later deltas have only what trim has left of a value", () => {
  const journal = new MemoryJournal();
  const replica = openReplica(journal, { apply() {}, trim: ([key]) => [key, ""] });
  for (let key = 0; key < 16; key += 1) replica.append([key, LARGE_VALUE]);
  const values = replica.computeDelta({}).entries.map(([, , [, value]]) => value);
  expect(values).toEqual(Array(16).fill(""));
  expect(journal.valueChars).toBe(0);
  expect(replica.usesCompaction).toBe(true);
});

test("the journal keeps a whole merge, even if apply appends an entry that makes a compaction due", () => {
  const journal = new MemoryJournal();
  const replica = openReplica(journal, {
    apply([, value]) {
      if (value === "first") replica.append([0, LARGE_VALUE.repeat(16)]);
    },
    isNeeded: ([key]) => key !== 0,
  });
  const entries = [
    [1, "n1-a", [1, "first"]],
    [3, "n1-a", [2, "second"]],
  ] as const;
  replica.merge({ since: {}, known: { "n1-a": 3 }, upTo: 3, entries });
  expect(journal.records.flatMap((record) => record.entries)).toEqual(entries);
});
