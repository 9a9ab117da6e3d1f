import { anySeed } from "@gossip-glomers/fault-scenarios";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { message } from "../definition.ts";
import { probe } from "../testing/probe.ts";

/** Creates a node without handlers, and a `mark` function that records the current time in `times`. */
async function createFixture() {
  const { node, world, logged } = await probe(() => {});
  const times: number[] = [];
  return { node, world, logged, times, mark: () => void times.push(world.now) };
}

test("after runs once, when it is due", async () => {
  const { node, world, times, mark } = await createFixture();
  node.after(10, mark);
  node.after(0, mark);
  expect(times).toEqual([]);
  await world.advance(100);
  expect(times).toEqual([0, 10]);
});

test("every runs repeatedly, starting after one interval", async () => {
  const { node, world, times, mark } = await createFixture();
  node.every(10, mark);
  await world.advance(35);
  expect(times).toEqual([10, 20, 30]);
});

test("every stops if it is cancelled during an asynchronous task", async () => {
  const { node, world, times, mark } = await createFixture();
  const timer = node.every(100, async () => {
    mark();
    await node.sleep(10);
    timer.cancel();
  });
  await world.advance(2000);
  expect(times).toEqual([100]);
});

test("every waits for its task, so that it never overlaps itself", async () => {
  const { node, world, times, mark } = await createFixture();
  node.every(10, () => {
    mark();
    return new Promise((done) => node.after(25, done));
  });
  await world.advance(100);
  expect(times).toEqual([10, 45, 80]);
});

test("every waits for a task that returns a bare thenable", async () => {
  const { node, world, times, mark } = await createFixture();
  // Some libraries' query builders are bare thenables.
  node.every(10, () => {
    mark();
    // biome-ignore lint/suspicious/noThenProperty: the test is about thenables.
    return { then: (resolve: () => void) => void node.after(15, resolve) };
  });
  await world.advance(60);
  expect(times).toEqual([10, 35, 60]);
});

test("a cancelled timer does not fire, even if its own task cancelled it", async () => {
  const { node, world, times, mark } = await createFixture();
  node.after(10, mark).cancel();
  const ticking = node.every(10, () => {
    mark();
    if (times.length === 2) ticking.cancel();
  });
  await world.advance(100);
  ticking.cancel();
  expect(times).toEqual([10, 20]);
  expect(world.clock.nextDue).toBeUndefined();
});

test.each([
  [
    "synchronously",
    () => {
      throw new Error("boom");
    },
  ],
  ["asynchronously", () => Promise.reject(new Error("boom"))],
])("a task that fails %s is logged and runs again", async (_kind, fail) => {
  const { node, world, logged, times, mark } = await createFixture();
  node.every(10, () => {
    mark();
    return fail();
  });
  await world.advance(20);
  expect(times).toEqual([10, 20]);
  expect(logged.filter(({ line }) => line.endsWith("Error: boom"))).toHaveLength(2);
  expect(logged[0]?.level).toBe("error");
});

test("no timer fires after stop, even one that is set later", async () => {
  const { node, world, times, mark } = await createFixture();
  node.after(10, mark);
  node.every(10, mark);
  node.stop();
  node.after(10, mark).cancel();
  node.every(10, mark);
  await world.advance(100);
  expect(times).toEqual([]);
  expect(world.clock.nextDue).toBeUndefined();
});

test("a NaN delay throws, and does not corrupt the clock", async () => {
  const { node, world, mark } = await createFixture();
  expect(() => node.after(Number.NaN, mark)).toThrow(
    /^the delay of a timer must be a number of milliseconds, not NaN$/,
  );
  expect(() => node.every(Number.NaN, mark)).toThrow(RangeError);
  expect(() => node.every(10, mark, { jitter: Number.NaN })).toThrow(RangeError);
  await expect(node.rpc("n1", message("ask"), {}, { timeoutMs: Number.NaN })).rejects.toThrow(
    /^timeoutMs must be a number of milliseconds, not NaN$/,
  );
  await world.advance(1_000);
  expect(world.now).toBe(1_000);
});

test("jitter varies the intervals within its bounds", async () => {
  await fc.assert(
    fc.property(anySeed, fc.double({ min: 0, max: 1, noNaN: true }), async (seed, jitter) => {
      const { node, world } = await probe(() => {}, { seed });
      const times = [0];
      node.every(100, () => void times.push(world.now), { jitter });
      await world.advance(1000);
      const pauses = times.slice(1).map((time, index) => time - (times[index] ?? 0));
      for (const pause of pauses) {
        expect(pause).toBeGreaterThanOrEqual(100 * (1 - jitter) - 1e-6);
        expect(pause).toBeLessThanOrEqual(100 * (1 + jitter) + 1e-6);
      }
      if (jitter > 0.01 && pauses.length > 1) expect(new Set(pauses).size).toBeGreaterThan(1);
    }),
    { numRuns: 30 },
  );
});

test("sleep resolves after its delay", async () => {
  const { node, world } = await probe(() => {});
  const wokeAt = node.sleep(250).then(() => world.now);
  await world.advance(1_000);
  expect(await wokeAt).toBe(250);
});

test("an aborted sleep rejects with the signal's reason, and leaves no timer", async () => {
  const { node, world } = await probe(() => {});
  const controller = new AbortController();
  const sleep = node.sleep(250, { signal: controller.signal });
  controller.abort("enough");
  await expect(sleep).rejects.toBe("enough");
  await expect(node.sleep(250, { signal: controller.signal })).rejects.toBe("enough");
  await world.settle();
  expect(world.clock.nextDue).toBeUndefined();
});

test.each(["after", "every"] as const)(
  "%s names a task that was called instead of passed",
  async (method) => {
    const { node, world, logged } = await createFixture();
    Reflect.apply(node[method], node, [10, Promise.resolve()]);
    await world.advance(10);
    expect(logged[0]?.line).toContain("not the result of `task()`");
  },
);

test("cancel works as a callback, without its timer", async () => {
  const { node, world } = await probe(() => {});
  let runs = 0;
  const { cancel } = node.every(10, () => void runs++);
  node.after(25, cancel);
  await world.advance(100);
  expect(runs).toBe(2);
});

test("withTimeout settles like work that ends in time, and then creates no error", async () => {
  const { node, world } = await probe(() => {});
  const createError = vi.fn(() => new Error("late"));
  const failure = new Error("failed");
  const results = Promise.allSettled([
    node.withTimeout(20, Promise.resolve(7), createError),
    node.withTimeout(20, Promise.reject(failure), createError),
  ]);
  await world.advance(100);
  expect(await results).toMatchObject([{ value: 7 }, { reason: failure }]);
  expect(createError).not.toHaveBeenCalled();
});

test("withTimeout rejects slow work with an indefinite error, or with the given one", async () => {
  const { node, world, logged } = await probe(() => {});
  const failLate = node.sleep(30).then(() => Promise.reject(new Error("ignored")));
  const results = Promise.allSettled([
    node.withTimeout(20, failLate),
    node.withTimeout(20, node.sleep(30), () => new Error("late")),
  ]);
  await world.advance(100);
  expect(await results).toMatchObject([
    { reason: { code: 0, definite: false } },
    { reason: { message: "late" } },
  ]);
  expect(logged).toEqual([]);
});

test.each([
  ["a function", [20, async () => {}]],
  ["swapped arguments", [Promise.resolve(), 20]],
])("withTimeout shows the right call if it gets %s", async (_, args) => {
  const { node } = await probe(() => {});
  await expect(Reflect.apply(node.withTimeout, node, args)).rejects.toThrow("withTimeout(500, work())");
});
