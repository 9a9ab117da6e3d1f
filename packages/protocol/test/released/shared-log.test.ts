// Holds since release 97e378c32.

import type { Node } from "@gossip-glomers/protocol";
import { SharedLog, type SharedLogOptions, type State } from "@gossip-glomers/protocol/gossip";
import { cluster } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";

/** Starts three nodes with a `SharedLog` each, and returns that of n1. */
async function startSharedLogs(options: SharedLogOptions, state: State<string>) {
  const logs: SharedLog<string>[] = [];
  const setup = (node: Node): void => node.onInit(() => void logs.push(new SharedLog(node, options, state)));
  const { advance } = await cluster(setup, { latencyMs: 10 });
  const started = Promise.all(logs.map((log) => log.start()));
  await advance(100);
  await started;
  const [, log] = logs;
  if (log === undefined) throw new Error("n1 was not initialised");
  return { log, advance };
}

test("SharedLog supports beat, hasOffsets, tellsAll, write, complete and copies", async () => {
  const applied: unknown[] = [];
  const { log, advance } = await startSharedLogs(
    { beat: 100, hasOffsets: true, tellsAll: true },
    { apply: (...args) => applied.push(args) },
  );
  expect(log.write("a")).toBe(4);
  expect(log.copies(4)).toBe(0);
  await advance(500);
  expect(applied).toEqual(Array(3).fill(["a", 4]));
  expect(log.copies(4)).toBe(2);
  expect(log.complete).toBe(4);
});

test("SharedLog supports gather", async () => {
  const applied: string[] = [];
  const { log, advance } = await startSharedLogs(
    { beat: 60_000, gather: 50 },
    { apply: (value) => applied.push(value) },
  );
  log.write("a");
  await advance(100);
  expect(applied).toEqual(["a", "a", "a"]);
});

test("SharedLog compacts with isNeeded", async () => {
  const applied: string[] = [];
  const { log, advance } = await startSharedLogs(
    { beat: 100 },
    { apply: (value) => applied.push(value), isNeeded: (value) => value === "new" },
  );
  for (let count = 1; count < 10_000; count += 1) log.write("old");
  log.write("new");
  await advance(500);
  expect(applied.slice(10_000)).toEqual(["new", "new"]);
});
