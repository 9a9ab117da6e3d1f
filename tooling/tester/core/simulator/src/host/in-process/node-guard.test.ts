import { setImmediate as macroTask } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { nodeGuard } from "./node-guard.ts";
import { createRunningNode } from "./running-node.fixture.ts";

const node = createRunningNode("n3");

const calls: readonly (readonly [string, () => unknown, unknown])[] = [
  ["Date.now", () => Date.now(), 1000],
  ["new Date()", () => new Date().toISOString(), "1970-01-01T00:00:01.000Z"],
  ["Date()", () => Date(), new Date(1000).toString()],
  ["Math.random", () => Math.random(), 0.5],
  ["performance.now", () => performance.now(), 7],
  ["crypto.randomUUID", () => crypto.randomUUID(), "88888888-8888-4888-a888-888888888888"],
  ["crypto.getRandomValues", () => crypto.getRandomValues(new Uint8Array(8)).join(""), "128".repeat(8)],
];

// Otherwise the next test would run in the same macrotask, and count as this test's node.
afterEach(() => macroTask());

describe("while a node is guarded", () => {
  beforeEach(() => nodeGuard.enter());

  test.each(calls)("%s is simulated for the node, and real for other code", (_, use, simulated) => {
    expect(nodeGuard.runAsNode(node, use)).toBe(simulated);
    expect(use()).not.toBe(simulated);
  });

  test("its timers are set on its runtime, and are cleared by handle or by id", () => {
    const delaysMs = new Set<number>();
    nodeGuard.runAsNode(createRunningNode("n0", delaysMs), () => {
      setImmediate(() => {});
      setInterval(() => {}, 20).unref();
      clearTimeout(setTimeout(() => {}, 30));
      clearInterval(Number(setInterval(() => {}, 40)));
    });
    expect([...delaysMs]).toEqual([0, 20]);
  });

  test.each(["clearTimeout", "clearInterval"] as const)(
    "%s warns once of a timer from our library, and leaves it running",
    (name) => {
      class LibraryTimer {
        isCancelled = false;
        cancel(): void {
          this.isCancelled = true;
        }
      }
      const timer = new LibraryTimer();
      const log: string[] = [];
      const running = createRunningNode("n0", new Set(), log);
      const clear = (value: unknown) =>
        nodeGuard.runAsNode(running, () => Reflect.apply(globalThis[name], undefined, [value]));
      for (const value of [undefined, null, 7, {}, { cancel: true }]) clear(value);
      expect(log).toEqual([]);
      clear(timer);
      clear(timer);
      expect(log).toEqual([expect.stringMatching(/^warn .*Call timer\.cancel\(\)/)]);
      expect(timer.isCancelled).toBe(false);
    },
  );

  test("it can clear a real timer", async () => {
    let hasFired = false;
    const timer = setImmediate(() => {
      hasFired = true;
    });
    nodeGuard.runAsNode(node, () => clearImmediate(timer));
    await macroTask();
    expect(hasFired).toBe(false);
  });

  test.each(["exit", "abort"] as const)("process.%s throws, with advice and the caller's line", (method) => {
    const callAsNode = () => nodeGuard.runAsNode(node, () => process[method]());
    expect(callAsNode).toThrow(`Throw an error, not process.${method}: n3 runs in virtual time`);
    expect(callAsNode).toThrow(/\(src\/host\/in-process\/node-guard\.test\.ts:\d+\)$/);
  });

  test("it is still recognised after await", async () => {
    const later = nodeGuard.runAsNode(node, async () => {
      await Promise.resolve();
      await null;
      return Date.now();
    });
    expect(await later).toBe(1000);
  });

  test("it may still compute with explicit dates", () => {
    nodeGuard.runAsNode(node, () => {
      const date = new Date(0);
      expect(date.toISOString()).toBe("1970-01-01T00:00:00.000Z");
      expect(date).toBeInstanceOf(Date);
      expect(Date.UTC(1970, 0, 1)).toBe(0);
    });
  });
});

test("the last release restores the globals, and releasing twice counts once", () => {
  const listGlobals = () => [Date, Date.now, Math.random, performance.now, setTimeout, crypto.randomUUID];
  const originals = listGlobals();
  const ownProperties = Object.getOwnPropertyNames(performance);
  const releaseFirst = nodeGuard.enter();
  const releaseSecond = nodeGuard.enter();
  releaseFirst();
  releaseFirst();
  expect(nodeGuard.runAsNode(node, () => Math.random())).toBe(0.5);
  releaseSecond();
  expect(listGlobals()).toEqual(originals);
  expect(Object.getOwnPropertyNames(performance)).toEqual(ownProperties);
});
