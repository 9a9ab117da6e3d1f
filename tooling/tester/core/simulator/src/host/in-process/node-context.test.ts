import { setImmediate as macroTask, setTimeout as sleep } from "node:timers/promises";
import { afterEach, describe, expect, test } from "vitest";
import * as context from "./node-context.ts";
import { createRunningNode } from "./running-node.fixture.ts";

const currentNode = (): string | undefined => context.currentNode()?.name;
const runAsNode = <T>(name: string, work: () => T): T => context.runAsNode(createRunningNode(name), work);

// Start each test in a new macrotask, so that it does not inherit the previous test's current node.
afterEach(() => macroTask());

/** Samples the current node before and after each of `times` consecutive awaits. */
async function sampleAcrossAwaits(times: number): Promise<(string | undefined)[]> {
  const samples = [currentNode()];
  for (let i = 0; i < times; i++) {
    await null;
    samples.push(currentNode());
  }
  return samples;
}

test("there is no current node at first", () => {
  expect(currentNode()).toBeUndefined();
});

describe("runAsNode sets the current node", () => {
  test("during its work, but not for the caller afterwards", () => {
    expect(runAsNode("n1", currentNode)).toBe("n1");
    expect(currentNode()).toBeUndefined();
  });

  test("across any number of awaits", async () => {
    expect(new Set(await runAsNode("n1", () => sampleAcrossAwaits(1_000)))).toEqual(new Set(["n1"]));
  });

  test("and resets it if the work throws", async () => {
    const fail = (): never => {
      throw new Error("no");
    };
    expect(() => runAsNode("n1", fail)).toThrow("no");
    expect(currentNode()).toBeUndefined();
    await macroTask();
    expect(currentNode()).toBeUndefined();
  });

  test("and restores the outer node after a nested call", () => {
    const seen = runAsNode("n1", () => [currentNode(), runAsNode("n2", currentNode), currentNode()]);
    expect(seen).toEqual(["n1", "n2", "n1"]);
  });
});

test("macrotasks, timers and ticks after the node's microtasks belong to no node", async () => {
  const seen: (string | undefined)[] = [];
  const sample = (): number => seen.push(currentNode());
  const sampled = Promise.all([macroTask().then(sample), sleep(0).then(sample)]);
  const work = runAsNode("n1", () => sampleAcrossAwaits(10));
  queueMicrotask(() => process.nextTick(sample));
  await Promise.all([sampled, work]);
  expect(seen).toEqual([undefined, undefined, undefined]);
});

test("the reset after one node's work does not affect the next node", async () => {
  await runAsNode("n1", () => sampleAcrossAwaits(3));
  await macroTask();
  expect(new Set(await runAsNode("n2", () => sampleAcrossAwaits(30)))).toEqual(new Set(["n2"]));
});
